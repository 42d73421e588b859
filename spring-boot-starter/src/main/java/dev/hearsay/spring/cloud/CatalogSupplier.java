package dev.hearsay.spring.cloud;

import dev.hearsay.api.service.Services;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;

/** Reads a service's instances from memory. If there are none, it asks the application's other discovery clients. */
final class CatalogSupplier extends DelegatingServiceInstanceListSupplier {
    private final Services services;

    CatalogSupplier(Services services, ServiceInstanceListSupplier others) {
        super(others);
        this.services = services;
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return Flux.defer(() -> {
            List<ServiceInstance> instances = CatalogInstance.of(services, getServiceId());
            return instances.isEmpty() ? delegate.get().map(CatalogSupplier::foreign) : Flux.just(instances);
        });
    }

    /** The delegate asks Hearsay's client, too, and may have cached the answer. */
    private static List<ServiceInstance> foreign(List<ServiceInstance> instances) {
        return instances.stream()
                .filter(each -> !(each instanceof CatalogInstance))
                .toList();
    }
}
