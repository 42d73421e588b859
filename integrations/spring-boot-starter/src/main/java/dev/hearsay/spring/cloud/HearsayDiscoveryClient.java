package dev.hearsay.spring.cloud;

import dev.hearsay.spring.join.Waiting;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** Reads the catalog in memory. */
record HearsayDiscoveryClient(Lookups lookups) implements DiscoveryClient {
    @Override
    public String description() {
        return "Hearsay";
    }

    @Override
    public List<ServiceInstance> getInstances(String name) {
        return await(lookups.instances(name));
    }

    @Override
    public List<String> getServices() {
        return await(lookups.names());
    }

    private static <T> T await(CompletableFuture<T> answer) {
        try {
            return Waiting.join(answer);
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
