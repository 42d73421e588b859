package dev.hearsay.spring.cloud;

import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads a service's instances from memory. If there are none, it asks the application's other discovery clients. */
final class CatalogSupplier extends DelegatingServiceInstanceListSupplier {
    private final Lookups lookups;

    CatalogSupplier(Lookups lookups, ServiceInstanceListSupplier others) {
        super(others);
        this.lookups = lookups;
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return Mono.fromFuture(() -> lookups.instances(getServiceId()))
                .flatMapMany(instances ->
                        instances.isEmpty() ? delegate.get().map(CatalogSupplier::foreign) : Flux.just(instances));
    }

    /** The delegate asks Hearsay's client, too, and may have cached the answer. */
    private static List<ServiceInstance> foreign(List<ServiceInstance> instances) {
        return instances.stream()
                .filter(each -> !(each instanceof CatalogInstance))
                .toList();
    }
}
