package dev.hearsay.spring.cloud;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads the catalog in memory at each subscription. */
record HearsayReactiveDiscoveryClient(Lookups lookups) implements ReactiveDiscoveryClient {
    @Override
    public String description() {
        return "Hearsay";
    }

    @Override
    public Flux<ServiceInstance> getInstances(String name) {
        return Mono.fromFuture(() -> lookups.instances(name)).flatMapIterable(all -> all);
    }

    @Override
    public Flux<String> getServices() {
        return Mono.fromFuture(lookups::names).flatMapIterable(all -> all);
    }
}
