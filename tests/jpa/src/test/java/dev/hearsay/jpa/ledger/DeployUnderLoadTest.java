package dev.hearsay.jpa.ledger;

import static dev.hearsay.jpa.ledger.Deployment.ACCOUNTS;
import static dev.hearsay.jpa.ledger.Deployment.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.jpa.Database;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the service's processes one by one, with default settings, while clients keep making deposits. */
@Tag("slow")
@ExtendWith(Database.Resolver.class)
class DeployUnderLoadTest {
    private static final int CLIENTS = 3;

    /** How many deposits a new instance books before the deploy goes on. */
    private static final int DEPOSITS = 100;

    private final Map<String, Process> processes = new HashMap<>();
    private final List<String> balanced = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile boolean deployed;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path logs;

    @AfterEach
    void stop() throws InterruptedException {
        threads.shutdownNow();
        for (Process process : processes.values()) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void no_request_fails_and_no_effect_is_lost(Database database) throws Exception {
        Deployment deployment = new Deployment(database, "old1", "old2", "new1", "new2");
        launch(deployment, "old1");
        launch(deployment, "old2");
        admit(deployment, "old1");
        admit(deployment, "old2");
        List<Future<Void>> clients = IntStream.range(0, CLIENTS)
                .mapToObj(seed -> threads.submit(() -> makeDeposits(deployment, new Random(seed))))
                .toList();

        replace(deployment, "old1", "new1");
        replace(deployment, "old2", "new2");

        deployed = true;
        for (Future<Void> client : clients) {
            client.get();
        }
        deployment.audit("new1", "new2");
    }

    private Void makeDeposits(Deployment deployment, Random random) throws Exception {
        while (!deployed) {
            String account = ACCOUNTS.get(random.nextInt(ACCOUNTS.size()));
            deployment.deposit(target(random), account);
            // Fills the cache of any instance.
            deployment.balance(target(random), account);
        }
        return null;
    }

    private String target(Random random) {
        List<String> targets = List.copyOf(balanced);
        return targets.get(random.nextInt(targets.size()));
    }

    private void replace(Deployment deployment, String old, String next) throws Exception {
        deployment.holdStart(next);
        launch(deployment, next);
        deployment.awaitSlowBean(next);
        // Long enough for the others to find it among their seeds.
        patiently()
                .during(Duration.ofSeconds(15))
                .untilAsserted(() -> assertThat(deployment.booked(next))
                        .as("deposits at a half-built instance")
                        .isZero());
        deployment.finishStart(next);
        admit(deployment, next);

        balanced.remove(old);
        processes.get(old).toHandle().destroy();
        assertThat(processes.get(old).waitFor(30, TimeUnit.SECONDS))
                .as("%s ends before a supervisor kills it; see %s", old, logs)
                .isTrue();
        int booked = deployment.booked(next);
        patiently().until(() -> deployment.booked(next) >= booked + DEPOSITS);
    }

    private void admit(Deployment deployment, String name) {
        deployment.awaitReadiness(name, 200);
        balanced.add(name);
    }

    private void launch(Deployment deployment, String name) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                LedgerService.class.getName(),
                "--logging.level.dev.hearsay=info"));
        command.addAll(deployment.arguments(name));
        processes.put(
                name,
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(logs.resolve(name + ".log").toFile())
                        .start());
    }
}
