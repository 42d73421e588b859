package dev.hearsay.jpa.ledger;

import dev.hearsay.jpa.Database;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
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

    private static <T> CompletableFuture<T> inBackground(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, runnable -> new Thread(runnable).start());
    }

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
    void every_deposit_has_all_its_effects(Database database) throws Exception {
        Deployment deployment = new Deployment(database, "one", "two");
        start(deployment, "one");
        deployment.depositToAll("one");

        inBackground(() -> start(deployment, "two")).join();
        deployment.depositUntilBookedBy("one", "one", "two");
        deployment.audit("one", "two");
    }
}
