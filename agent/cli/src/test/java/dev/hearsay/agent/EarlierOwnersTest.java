package dev.hearsay.agent;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.RequestType;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Unready owners of entities beside an owner of the last release. No request may fail, whichever release sends it.
 * {@code -Dhearsay.earlier} names that release's {@code hearsay.jar}.
 */
@EnabledIfSystemProperty(
        named = "hearsay.earlier",
        matches = ".+",
        disabledReason = "needs the jar of an earlier release")
@Timeout(300)
class EarlierOwnersTest {
    /** Runs on either release. As a supplier, it sends a request to each key, and returns who has answered. */
    public static final class Owner implements Supplier<Set<String>>, AutoCloseable {
        private static final RequestType<String, String> WHO =
                RequestType.of("who", Codec.TEXT, Codec.TEXT).withTimeout(Duration.ofMinutes(1));

        private final Cluster cluster;
        private final Entities<String> lots;
        private volatile Runnable duringLoad = () -> {};

        public Owner(String name, String seed) {
            cluster = Hearsay.builder().name(name).bind("127.0.0.1", 0).start();
            if (!seed.isEmpty()) {
                cluster.join(seed).join().orThrow();
            }
            lots = cluster.entities("lot", key -> {
                        duringLoad.run();
                        return name;
                    })
                    .maxAge(Duration.ofNanos(1))
                    .onRequest(WHO, (owner, nothing) -> owner)
                    .build();
        }

        @Override
        public Set<String> get() {
            var replies = IntStream.range(0, 60)
                    .mapToObj(key -> lots.request("lot-" + key, WHO, ""))
                    .toList();
            return replies.stream().map(reply -> reply.join()).collect(toSet());
        }

        @Override
        public void close() {
            cluster.leave().join();
            cluster.close();
        }
    }

    private static void awaitOwners(List<Supplier<?>> callers, String... names) throws InterruptedException {
        while (!callers.stream().allMatch(caller -> caller.get().equals(Set.of(names)))) {
            if (Thread.interrupted()) {
                assertEquals(Set.of(names), callers.get(0).get());
                throw new InterruptedException();
            }
        }
    }

    @Test
    void keysAlwaysHaveAnOwner() throws Exception {
        URL[] path = {
            Path.of(System.getProperty("hearsay.earlier")).toUri().toURL(),
            Owner.class.getProtectionDomain().getCodeSource().getLocation()
        };
        // The loader stays open, because the member's threads load classes while they end.
        var earlier = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())
                .loadClass(Owner.class.getName())
                .getConstructor(String.class, String.class);
        try (Owner one = new Owner("one", "")) {
            String seed = "127.0.0.1:" + one.cluster.self().address().getPort();
            try (Owner two = new Owner("two", seed)) {
                try (var old = (AutoCloseable) earlier.newInstance("old", seed)) {
                    List<Supplier<?>> all = List.of((Supplier<?>) old, one, two);
                    awaitOwners(all, "one", "two", "old");

                    one.duringLoad = () -> {
                        one.cluster.lifecycle().acceptTraffic(false);
                        throw new IllegalStateException("no database");
                    };
                    awaitOwners(all, "two", "old");
                    one.duringLoad = () -> {};

                    two.cluster.lifecycle().acceptTraffic(false);
                    awaitOwners(all, "old");
                }
                awaitOwners(List.of(one, two), "one", "two");

                try (var old = (AutoCloseable) earlier.newInstance("restarted", seed)) {
                    List<Supplier<?>> all = List.of((Supplier<?>) old, one, two);
                    awaitOwners(all, "restarted");

                    one.cluster.lifecycle().acceptTraffic(true);
                    awaitOwners(all, "one", "restarted");
                }
            }
        }
    }
}
