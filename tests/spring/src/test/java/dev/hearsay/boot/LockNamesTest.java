package dev.hearsay.boot;

import static dev.hearsay.boot.Fixtures.PATIENCE;
import static dev.hearsay.boot.Fixtures.eventually;
import static dev.hearsay.boot.Fixtures.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Condition;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.core.Bytes;
import dev.hearsay.wire.Capability;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/**
 * ShedLock's names belong to the application, and an upgrade from 0.9.0 runs no task twice. The voter takes the leases and
 * writes the entries that an instance of 0.9.0 would.
 */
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

    /** Starts a member that also lists one with the capabilities of 0.9.0. */
    private static Cluster besideOldMember(ClusterMember.Status status) {
        Cluster real = Hearsay.builder()
                .name("upgraded-" + NUMBERS.incrementAndGet())
                .bind("127.0.0.1:0")
                .voters("voter")
                .seeds(seed())
                .start();
        ClusterMember self = real.self();
        ClusterMember old = new ClusterMember(
                "old",
                self.address(),
                Map.of(),
                Bytes.EMPTY,
                status,
                1,
                self.versions(),
                Set.of(Capability.LEASES),
                false,
                false);
        ProxyFactory proxy = new ProxyFactory(Cluster.class, (MethodInterceptor)
                call -> call.getMethod().getName().equals("members") && call.getArguments().length == 0
                        ? Stream.concat(real.members().stream(), Stream.of(old)).toList()
                        : call.proceed());
        proxy.setTarget(real);
        real.ready().join();
        return (Cluster) proxy.getProxy();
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

    @ParameterizedTest
    @CsvSource({"ALIVE, ", "ALIVE, ''", "FAILED, "})
    void oldAndNewInstancesExcludeEachOther(ClusterMember.Status status, String namespace) {
        String task = "upgrade-" + status + namespace;
        String former = "shedlock:" + task;
        application("orders", namespace)
                .withBean(Cluster.class, () -> besideOldMember(status))
                .run(upgraded -> {
                    try (Lease lease = voter.leases().hold(former).join()) {
                        assertThat(runs(upgraded, task, Duration.ZERO)).isFalse();
                    }

                    SimpleLock lock = await().atMost(PATIENCE)
                            .until(() -> lock(upgraded, task, Duration.ZERO), Optional::isPresent)
                            .orElseThrow();
                    assertThat(voter.leases().tryHold(former).join()).isEmpty();
                    lock.unlock();
                    voter.leases()
                            .tryHold(former, PATIENCE)
                            .join()
                            .orElseThrow()
                            .close();

                    eventually(() -> assertThat(runs(upgraded, task, HOUR)).isTrue());
                    assertThat(voter.cooldowns().isActive(former).join()).isTrue();
                });
    }

    @Test
    void formerNameIsFreeOnceTheLastOldMemberHasLeft() {
        application("orders", null)
                .withBean(Cluster.class, () -> besideOldMember(ClusterMember.Status.LEFT))
                .run(upgraded -> {
                    try (Lease lease = voter.leases().hold("shedlock:free").join()) {
                        assertThat(runs(upgraded, "free", Duration.ZERO)).isTrue();
                    }
                });
    }

    @Test
    void oldLockAtLeastForCountsUntilItEnds() {
        voter.cooldowns().start("shedlock:nightly", HOUR).join();
        application("orders", null).run(upgraded -> {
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

    private static List<Condition> conditions(ApplicationContext context) {
        return node(context).conditions().current().stream()
                .filter(condition -> condition.name().equals("lock_no_longer_shared"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void applicationThatSharedALockIsTold(boolean knownBeforeTheRun) {
        var users = voter.state().map("hearsay.shedlock", Codec.TEXT);
        String task = "purge-" + knownBeforeTheRun;
        users.put("shedlock:own", "orders").join();
        users.put("shedlock:foreign", "mail").join();
        application("orders", null).run(upgraded -> {
            runs(upgraded, "own", Duration.ZERO);
            if (knownBeforeTheRun) {
                users.put("shedlock:" + task, "mail").join();
            }
            runs(upgraded, task, Duration.ZERO);
            if (!knownBeforeTheRun) {
                users.put("shedlock:" + task, "mail").join();
            }
            eventually(() -> assertThat(conditions(upgraded))
                    .singleElement()
                    .extracting(Condition::detail)
                    .asString()
                    .contains("lock '" + task + "' with 'mail'."));

            users.remove("shedlock:" + task).join();
            eventually(() -> assertThat(conditions(upgraded)).isEmpty());
        });
    }
}
