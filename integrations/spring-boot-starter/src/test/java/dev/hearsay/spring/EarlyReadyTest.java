package dev.hearsay.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A bean may wait for {@code ready()} before the starter's own turn to join. */
@Timeout(60)
class EarlyReadyTest {
    static final class Flags {
        final String darkMode;

        Flags(Cluster cluster) {
            cluster.ready().join();
            darkMode = cluster.state().map("flags", Codec.TEXT).get("dark-mode");
        }
    }

    @Test
    void readyInAConstructorWaitsForTheClustersData() {
        try (Cluster seed = Hearsay.builder().name("seed").bind("127.0.0.1", 0).start()) {
            seed.state().map("flags", Codec.TEXT).put("dark-mode", "on").join();

            Contexts.runner()
                    .withPropertyValues(
                            "hearsay.seeds=127.0.0.1:" + seed.self().address().getPort())
                    .withBean(Flags.class)
                    .run(context -> assertEquals("on", context.getBean(Flags.class).darkMode));
        }
    }
}
