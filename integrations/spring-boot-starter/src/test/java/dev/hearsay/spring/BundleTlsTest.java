package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.net.Await;
import dev.hearsay.net.TestCa;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;

@Tag("slow")
class BundleTlsTest {
    private static String[] bundle(String name, Path issued) {
        String prefix = "spring.ssl.bundle.pem." + name;
        return new String[] {
            prefix + ".keystore.certificate=file:" + issued.resolve("tls.crt"),
            prefix + ".keystore.private-key=file:" + issued.resolve("tls.key"),
            prefix + ".truststore.certificate=file:" + issued.resolve("ca.crt")
        };
    }

    @Test
    void a_node_joins_with_a_bundle_and_follows_its_update(@TempDir Path folder) throws Exception {
        TestCa ca = new TestCa(folder);
        try (Cluster seed = Hearsay.builder()
                .name("seed")
                .bind("127.0.0.1", 0)
                .tls(TestCa.config(ca.issue("seed")))
                .start()) {
            Contexts.runner(SslAutoConfiguration.class)
                    .withPropertyValues(bundle("cluster", ca.issue("a")))
                    .withPropertyValues(bundle("next", ca.issue("a", TestCa.EC, -60, 3600)))
                    .withPropertyValues(
                            "hearsay.name=a",
                            "hearsay.tls.bundle=cluster",
                            "hearsay.tls.peers=*.test",
                            "hearsay.tls.name={member}.test")
                    .run(context -> {
                        Cluster cluster = context.getBean(Cluster.class);
                        cluster.join("127.0.0.1:" + seed.self().address().getPort())
                                .join()
                                .orThrow();
                        String expiry = "hearsay.tls_expiry_timestamp_seconds";
                        String before = cluster.stats().get(expiry);
                        context.getBean(SslBundleRegistry.class)
                                .updateBundle(
                                        "cluster",
                                        context.getBean(SslBundles.class).getBundle("next"));
                        Await.until(
                                "it has the next certificate",
                                () -> !before.equals(cluster.stats().get(expiry)));
                    });
        }
    }

    @Test
    void incomplete_properties_end_the_start() {
        for (String properties : List.of(
                "hearsay.tls.bundle=",
                "hearsay.tls.peers=a",
                "hearsay.tls.bundle=a",
                "hearsay.tls.bundle=missing hearsay.tls.peers=a")) {
            Contexts.runner(SslAutoConfiguration.class)
                    .withPropertyValues(properties.split(" ", -1))
                    .run(context ->
                            assertThat(context).getFailure().rootCause().hasMessageStartingWith("hearsay.tls."));
        }
    }
}
