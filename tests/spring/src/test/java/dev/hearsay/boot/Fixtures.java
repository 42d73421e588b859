package dev.hearsay.boot;

import static org.awaitility.Awaitility.await;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.spring.HearsayAutoConfiguration;
import java.time.Duration;
import org.awaitility.core.ThrowingRunnable;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** What the tests share. */
final class Fixtures {
    static final Duration PATIENCE = Duration.ofMinutes(1);

    private Fixtures() {}

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(20)).untilAsserted(assertion);
    }

    /** Returns a context with only the starter, and a node named app. */
    static ApplicationContextRunner runner() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(HearsayAutoConfiguration.class))
                .withPropertyValues(
                        "hearsay.name=app", "hearsay.bind=127.0.0.1:0", "hearsay.seeds=", "hearsay.drain=0");
    }

    static Cluster node(ApplicationContext context) {
        return context.getBean(Cluster.class);
    }

    static int port(ApplicationContext context) {
        return context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    static RequestType<String, String> text(String name) {
        return RequestType.of(name, Codec.TEXT, Codec.TEXT).withTimeout(PATIENCE);
    }
}
