package dev.hearsay.spring.cloud;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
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
        return read(lookups::candidates);
    }

    /** A retry may go to any zone, because the instance that failed may be the last of its own. */
    @Override
    @SuppressWarnings("rawtypes") // Spring's signature.
    public Flux<List<ServiceInstance>> get(@Nullable Request request) {
        boolean retry = request != null
                && request.getContext() instanceof RetryableRequestContext context
                && context.getPreviousServiceInstance() != null;
        return retry ? read(lookups::instances) : get();
    }

    private Flux<List<ServiceInstance>> read(Function<String, CompletableFuture<List<ServiceInstance>>> lookup) {
        return Mono.fromFuture(() -> lookup.apply(getServiceId()))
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
