package dev.hearsay.spring.cloud;

import dev.hearsay.api.service.Services;
import dev.hearsay.spring.join.FirstJoin;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;

/** Reads the catalog in memory. Before the catalog has arrived, a look-up waits or fails instead of answering "none". */
record Lookups(Services services, FirstJoin join) {
    CompletableFuture<List<ServiceInstance>> instances(String name) {
        return read(() -> CatalogInstance.of(services.instances(name)));
    }

    /** Returns the instances for one call, which may be those of one zone. */
    CompletableFuture<List<ServiceInstance>> candidates(String name) {
        return read(() -> CatalogInstance.of(services.candidates(name)));
    }

    private CompletableFuture<List<ServiceInstance>> read(Supplier<List<ServiceInstance>> catalog) {
        List<ServiceInstance> known = join.isReadable() ? catalog.get() : List.of();
        if (!known.isEmpty()) {
            return CompletableFuture.completedFuture(known);
        }
        return join.begin().thenApply(waited -> {
            List<ServiceInstance> instances = catalog.get();
            if (instances.isEmpty()) {
                join.requireCatalog();
            }
            return instances;
        });
    }

    CompletableFuture<List<String>> names() {
        return join.begin().thenApply(waited -> {
            join.requireCatalog();
            return services.names();
        });
    }
}
