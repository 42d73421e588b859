package dev.hearsay.spring.cloud;

import dev.hearsay.api.service.Services;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** Reads the catalog in memory. */
record HearsayDiscoveryClient(Services services) implements DiscoveryClient {
    @Override
    public String description() {
        return "Hearsay";
    }

    @Override
    public List<ServiceInstance> getInstances(String name) {
        return CatalogInstance.of(services, name);
    }

    @Override
    public List<String> getServices() {
        return services.names();
    }
}
