package dev.hearsay.boot;

import static dev.hearsay.boot.Fixtures.PATIENCE;
import static dev.hearsay.boot.Fixtures.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.lease.Lease;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** ShedLock's names belong to the application, and stored cooldowns hold under each name that a release has given them. */
@Tag("slow")
class LockNamesTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private static final AtomicInteger NUMBERS = new AtomicInteger();
    private static Cluster voter;

    @BeforeAll
    static void startVoter() {
        voter = Hearsay.builder()
                .name("voter")
                .bind("127.0.0.1:0")
                .voters("voter")
                .start();
        voter.ready().join();
    }

    @AfterAll
    static void stopVoter() {
        voter.close();
    }

    private static String seed() {
        return "127.0.0.1:" + voter.self().address().getPort();
    }

    private static ApplicationContextRunner application(String name, String namespace) {
        return Fixtures.runner()
                .withPropertyValues(
                        "hearsay.name=" + name + "-" + NUMBERS.incrementAndGet(), "spring.application.name=" + name)
                .withPropertyValues("hearsay.voters=voter", "hearsay.seeds=" + seed())
                .withPropertyValues(
                        namespace == null ? new String[0] : new String[] {"hearsay.jobs.namespace=" + namespace});
    }

    private static Optional<SimpleLock> lock(ApplicationContext context, String task, Duration atLeast) {
        return context.getBean(LockProvider.class).lock(new LockConfiguration(Instant.now(), task, HOUR, atLeast));
    }

    private static boolean runs(ApplicationContext context, String task, Duration atLeast) {
        Optional<SimpleLock> lock = lock(context, task, atLeast);
        lock.ifPresent(SimpleLock::unlock);
        return lock.isPresent();
    }

    @ParameterizedTest
    @CsvSource({"orders, , true", "mail, , false", "mail, shop, true", "mail, '', true"})
    void onlyANamespaceSharesALockWithAnotherApplication(String second, String namespace, boolean shared) {
        String task = "cleanup-" + second + namespace;
        application("orders", namespace).run(first -> {
            assertThat(runs(first, task, HOUR)).isTrue();
            application(second, namespace)
                    .run(other -> assertThat(runs(other, task, HOUR)).isEqualTo(!shared));
        });
    }

    /** The voter takes the lease as an instance of the last release does. */
    @ParameterizedTest
    @CsvSource({", shedlock.orders:", "'', shedlock.:", "shop, shedlock.shop:"})
    void instancesOfTwoReleasesExcludeEachOther(String namespace, String prefix) {
        String task = "upgrade";
        String name = prefix + task;
        application("orders", namespace).run(upgraded -> {
            try (Lease lease = voter.leases().hold(name).join()) {
                assertThat(runs(upgraded, task, Duration.ZERO)).isFalse();
            }

            SimpleLock lock = await().atMost(PATIENCE)
                    .until(() -> lock(upgraded, task, Duration.ZERO), Optional::isPresent)
                    .orElseThrow();
            assertThat(voter.leases().tryHold(name).join()).isEmpty();
            lock.unlock();
            voter.leases().tryHold(name, PATIENCE).join().orElseThrow().close();

            eventually(() -> assertThat(runs(upgraded, task, HOUR)).isTrue());
            assertThat(voter.cooldowns().isActive(name).join()).isTrue();
        });
    }

    @ParameterizedTest
    @NullAndEmptySource
    void cooldownUnderTheFormerNameCountsUntilItEnds(String namespace) {
        voter.cooldowns().start("shedlock:nightly", HOUR).join();
        application("orders", namespace).run(upgraded -> {
            assertThat(runs(upgraded, "nightly", HOUR)).isFalse();

            voter.cooldowns().start("shedlock:nightly", Duration.ZERO).join();
            eventually(() -> assertThat(runs(upgraded, "nightly", HOUR)).isTrue());
            assertThat(voter.cooldowns().isActive("shedlock:nightly").join()).isFalse();
        });
    }

    @Test
    void namespaceKeepsItsNames() {
        voter.cooldowns().start("shedlock.shop:weekly", HOUR).join();
        voter.cooldowns().start("shedlock:monthly", HOUR).join();
        application("orders", "shop").run(upgraded -> {
            assertThat(runs(upgraded, "weekly", HOUR)).isFalse();
            assertThat(runs(upgraded, "monthly", HOUR)).isTrue();
        });
    }
}
