package dev.hearsay.spring.cloud;

import dev.hearsay.api.service.Services;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Flux;

/** Reads the catalog in memory at each subscription. */
record HearsayReactiveDiscoveryClient(Services services) implements ReactiveDiscoveryClient {
    @Override
    public String description() {
        return "Hearsay";
    }

    @Override
    public Flux<ServiceInstance> getInstances(String name) {
        return Flux.defer(() -> Flux.fromIterable(CatalogInstance.of(services, name)));
    }

    @Override
    public Flux<String> getServices() {
        return Flux.defer(() -> Flux.fromIterable(services.names()));
    }
}
