package dev.hearsay.jpa.ledger;

import static dev.hearsay.jpa.ledger.Deployment.ACCOUNTS;
import static dev.hearsay.jpa.ledger.Deployment.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.jpa.Database;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Two instances of the service in this JVM. */
@Tag("slow")
@Tag("landing")
@Timeout(600)
@ExtendWith(Database.Resolver.class)
class LedgerServiceTest {
    private final List<ConfigurableApplicationContext> contexts = new CopyOnWriteArrayList<>();

    /** The settings only shorten waits. */
    private ConfigurableApplicationContext start(Deployment deployment, String name) {
        Stream<String> quick = Stream.of(
                "--hearsay.bootstrap=always",
                "--hearsay.drain=0",
                "--hearsay.registration.readiness-interval=100ms",
                "--spring.datasource.hikari.connection-timeout=1000");
        ConfigurableApplicationContext context = SpringApplication.run(
                LedgerService.class,
                Stream.concat(deployment.arguments(name).stream(), quick).toArray(String[]::new));
        contexts.add(context);
        return context;
    }

    @AfterEach
    void stop() {
        contexts.parallelStream().forEach(ConfigurableApplicationContext::close);
    }

    @Test
    void an_instance_gets_work_only_while_it_is_built_and_has_its_database(Database database) throws Exception {
        Deployment deployment = new Deployment(database, "one", "two");
        Cluster one = start(deployment, "one").getBean(Cluster.class);

        deployment.holdStart("two");
        var two = CompletableFuture.supplyAsync(() -> start(deployment, "two"), task -> new Thread(task).start());
        try {
            deployment.awaitSlowBean("two");
            // Its seeds would lead the first instance there within seconds.
            one.join(deployment.gossipAddress("two")).join().orThrow();
            deployment.depositToAll("one");
            deployment.depositToAll("one");
        } finally {
            deployment.finishStart("two");
            two.join();
        }
        deployment.audit("one", "two");
        deployment.depositUntilBookedBy("one", "one", "two");

        deployment.lockOut("two");
        deployment.awaitReadiness("two", 503);
        Entities<?> accounts = contexts.get(0).getBean(Entities.class);
        patiently()
                .untilAsserted(() -> assertThat(ACCOUNTS).map(accounts::owner).containsOnly("one"));
        assertThat(deployment.depositToAll("one")).containsOnly("one");

        deployment.letIn("two");
        deployment.depositUntilBookedBy("one", "one", "two");
        deployment.audit("one", "two");
    }
}
