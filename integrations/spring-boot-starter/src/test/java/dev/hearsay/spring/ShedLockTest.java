package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.spring.join.TestIsolation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import net.javacrumbs.shedlock.support.LockException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** ShedLock's own annotations and interceptor, on leases and on claims. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class ShedLockTest {
    private static final Duration BOUND = Duration.ofSeconds(60);

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    @EnableSchedulerLock(defaultLockAtMostFor = "1ms")
    static class Scheduling {}

    /** A run lasts until the test ends it, far beyond {@code lockAtMostFor}. */
    static class Report {
        private final AtomicInteger runs;
        private final CountDownLatch end;

        Report(AtomicInteger runs, CountDownLatch end) {
            this.runs = runs;
            this.end = end;
        }

        @Scheduled(fixedDelay = 20)
        @SchedulerLock(name = "report")
        public void run() throws InterruptedException {
            runs.incrementAndGet();
            end.await();
        }
    }

    private static ApplicationContextRunner instance(String name, String property, Report report) {
        return Contexts.runner()
                .withUserConfiguration(Scheduling.class)
                .withBean(Report.class, () -> report)
                .withPropertyValues("hearsay.name=" + name, property);
    }

    private static Optional<SimpleLock> lock(LockProvider provider, String name, Duration atLeast) {
        return provider.lock(new LockConfiguration(Instant.now(), name, Duration.ofHours(1), atLeast));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hearsay.voters=a", "hearsay.shedlock=claims"})
    void aScheduledTaskRunsOnOneInstanceAtATime(String property) {
        AtomicInteger atA = new AtomicInteger();
        AtomicInteger atB = new AtomicInteger();
        CountDownLatch endA = new CountDownLatch(1);
        CountDownLatch endB = new CountDownLatch(1);
        instance("a", property, new Report(atA, endA)).run(a -> {
            await().atMost(BOUND).until(() -> atA.get() == 1);
            int port = a.getBean(Cluster.class).self().address().getPort();
            instance("b", property, new Report(atB, endB))
                    .withPropertyValues("hearsay.seeds=127.0.0.1:" + port)
                    .run(b -> {
                        LockProvider locks = b.getBean(LockProvider.class);
                        assertThat(lock(locks, "report", Duration.ZERO)).isEmpty();
                        assertThat(atB).hasValue(0);
                        endA.countDown();
                        await().atMost(BOUND).until(() -> atB.get() == 1);
                        assertThat(lock(a.getBean(LockProvider.class), "report", Duration.ZERO))
                                .isEmpty();

                        lock(locks, "nightly", Duration.ofMinutes(10))
                                .orElseThrow()
                                .unlock();
                        assertThat(lock(a.getBean(LockProvider.class), "nightly", Duration.ZERO))
                                .as("lockAtLeastFor")
                                .isEmpty();
                        endB.countDown();
                    });
        });
    }

    @Test
    void theUnlockOfALostLockFails() {
        Contexts.runner().withPropertyValues("hearsay.shedlock=claims").run(context -> {
            SimpleLock lock = lock(context.getBean(LockProvider.class), "report", Duration.ZERO)
                    .orElseThrow();
            context.getBean(Cluster.class).leave().join();

            assertThatThrownBy(lock::unlock)
                    .isInstanceOf(LockException.class)
                    .hasMessageContaining("ended before its task");
        });
    }

    @Test
    void anApplicationThatAsksForNothingOrHasItsOwnProviderGetsNone() {
        Contexts.runner().run(context -> assertThat(context).doesNotHaveBean(LockProvider.class));
        LockProvider own = configuration -> Optional.empty();
        Contexts.runner()
                .withPropertyValues("hearsay.voters=x,y,z")
                .withBean(LockProvider.class, () -> own)
                .run(context -> assertThat(context.getBean(LockProvider.class)).isSameAs(own));
        Contexts.runner()
                .withPropertyValues("hearsay.voters=x,y,z")
                .withClassLoader(new FilteredClassLoader("net.javacrumbs"))
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean("hearsayLockProvider"));
    }

    private static ApplicationContextRunner withReport(Class<?> configuration) {
        return Contexts.runner()
                .withUserConfiguration(configuration)
                .withBean(Report.class, () -> new Report(new AtomicInteger(), new CountDownLatch(0)));
    }

    @Test
    void aScheduledLockWithoutAProviderFailsTheStart() {
        withReport(Scheduling.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("Report.run", "hearsay.voters", "hearsay.shedlock=claims"));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableSchedulerLock(defaultLockAtMostFor = "1ms")
    static class NoScheduling {}

    @Test
    void anApplicationThatWorksWithoutTheStartersProviderStarts() {
        LockProvider own = configuration -> Optional.empty();
        ApplicationContextRunner locking = withReport(Scheduling.class);
        new ApplicationContextRunner().withBean(LockProvider.class, () -> own).run(parent -> {
            for (ApplicationContextRunner runner : List.of(
                    Contexts.runner().withUserConfiguration(Scheduling.class),
                    withReport(NoScheduling.class),
                    locking.withBean(LockProvider.class, () -> own),
                    locking.withInitializer(child -> child.setParent(parent)),
                    locking.withInitializer(test -> TestIsolation.apply(test.getEnvironment(), "a")))) {
                runner.run(context -> assertThat(context).hasNotFailed());
            }
        });
    }

    @Test
    void mistakesNameTheirProperty() {
        Contexts.runner()
                .withPropertyValues("hearsay.shedlock=leases")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("leases need hearsay.voters"));
        Contexts.runner()
                .withPropertyValues("hearsay.voters=a,b,a")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("hearsay.voters")
                        .hasStackTraceContaining("'a' twice"));
    }

    private static ApplicationContextRunner claiming(String... properties) {
        return Contexts.runner().withPropertyValues("hearsay.shedlock=claims").withPropertyValues(properties);
    }

    private static String seed(ApplicationContext context) {
        return "hearsay.seeds=127.0.0.1:"
                + context.getBean(Cluster.class).self().address().getPort();
    }

    /** Without a timeout of the starter's, the scheduler's own wait counts. */
    @ParameterizedTest
    @CsvSource({"60, 0", "0, 60"})
    void shutdownKeepsTheLockUntilTheTaskHasEnded(int starterWaits, int schedulerWaits) {
        AtomicInteger runs = new AtomicInteger();
        CountDownLatch end = new CountDownLatch(1);
        ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
        scheduler.setWaitForTasksToCompleteOnShutdown(true);
        scheduler.setAwaitTerminationSeconds(schedulerWaits);
        claiming()
                .run(a -> claiming(seed(a), "hearsay.jobs.shutdown-timeout=" + starterWaits)
                        .withBean("taskScheduler", ThreadPoolTaskScheduler.class, () -> scheduler)
                        .withUserConfiguration(Scheduling.class)
                        .withBean(Report.class, () -> new Report(runs, end))
                        .run(b -> {
                            await().atMost(BOUND).until(() -> runs.get() == 1);
                            CompletableFuture<Void> closed = CompletableFuture.runAsync(b::close);
                            var early = a.getBean(Leases.class)
                                    .tryClaim("shedlock.orders:report", Duration.ofSeconds(3))
                                    .join();
                            end.countDown();
                            closed.join();
                            assertThat(early).isEmpty();
                            assertThat(a.getBean(Leases.class)
                                            .tryClaim("shedlock.orders:report", BOUND)
                                            .join())
                                    .isPresent();
                        }));
    }

    @Test
    void leaderStopsBeforeBeansAreDestroyed() {
        List<String> steps = new CopyOnWriteArrayList<>();
        Contexts.runner()
                .withPropertyValues("hearsay.name=a", "hearsay.voters=a")
                .withBean(
                        "billing",
                        DisposableBean.class,
                        () -> () -> steps.add("destroyed"),
                        bean -> bean.setDependsOn("hearsayCluster"))
                .run(context -> {
                    context.getBean(Leases.class).lead("billing", lease -> {
                        steps.add("began");
                        try {
                            new CountDownLatch(1).await();
                        } finally {
                            steps.add("returned");
                        }
                    });
                    await().atMost(BOUND).until(() -> !steps.isEmpty());
                });
        assertThat(steps).containsExactly("began", "returned", "destroyed");
    }

    @Test
    void lockAtLeastForOutlivesTheProcess() {
        Duration least = Duration.ofMinutes(30);
        claiming().run(stays -> {
            claiming(seed(stays))
                    .run(old -> lock(old.getBean(LockProvider.class), "daily", least)
                            .orElseThrow()
                            .unlock());
            await().atMost(BOUND)
                    .until(() -> stays.getBean(Leases.class).claims().isEmpty());
            claiming(seed(stays))
                    .run(next -> assertThat(lock(next.getBean(LockProvider.class), "daily", least))
                            .isEmpty());
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void overdueTaskGetsAWarningAndMayLoseItsLock(boolean enforced, CapturedOutput output) {
        claiming("hearsay.jobs.enforce-lock-at-most-for=" + enforced).run(context -> {
            LockProvider locks = context.getBean(LockProvider.class);
            String name = "hung-" + enforced;
            assertThat(locks.lock(new LockConfiguration(Instant.now(), name, Duration.ofMillis(50), Duration.ZERO)))
                    .isPresent();
            await().atMost(BOUND).until(() -> output.getAll().contains(name + "' has passed its lockAtMostFor"));
            assertThat(lock(locks, name, Duration.ZERO).isPresent()).isEqualTo(enforced);
        });
    }

    @Test
    void missingMajorityEndsAnAttemptBeforeItsTimeout() {
        Contexts.runner()
                .withPropertyValues("hearsay.voters=x,y,z")
                .run(context -> assertThatThrownBy(
                                () -> lock(context.getBean(LockProvider.class), "job", Duration.ZERO))
                        .hasMessageContaining("a lease needs 2 of 3 voters"));
    }

    @Test
    void lockAtLeastForLastsInTheProcessWithoutSharedState(CapturedOutput output) {
        claiming()
                .withBean("off", HearsayCustomizer.class, () -> builder -> builder.state(StateConfig.OFF))
                .run(context -> {
                    LockProvider locks = context.getBean(LockProvider.class);
                    lock(locks, "daily", Duration.ofMinutes(30)).orElseThrow().unlock();
                    assertThat(lock(locks, "daily", Duration.ofMinutes(30))).isEmpty();
                    assertThat(output).contains("may end with this process");
                });
    }

    @Test
    void taskIsSkippedIfItsCooldownCannotBeWritten() {
        claiming()
                .withBean(
                        "tiny",
                        HearsayCustomizer.class,
                        () -> builder -> builder.state(StateConfig.DEFAULTS.with(state -> state.maxEntries = 1)))
                .run(context -> {
                    LockProvider locks = context.getBean(LockProvider.class);
                    Duration least = Duration.ofMinutes(30);
                    context.getBean(Cluster.class)
                            .state()
                            .counter("filler")
                            .add(1)
                            .join();
                    assertThatThrownBy(() -> lock(locks, "daily", least))
                            .hasMessageContaining("Cannot record lockAtLeastFor");
                    SimpleLock plain = lock(locks, "daily", Duration.ZERO).orElseThrow();
                    assertThatThrownBy(() -> plain.extend(least, least))
                            .hasMessageContaining("Cannot record lockAtLeastFor");
                    plain.unlock();
                });
    }

    @Test
    void cooldownIsTakenBackIfTheDiskRefusesIt(@TempDir Path folder) {
        Path store = folder.resolve("state");
        claiming()
                .withBean("store", HearsayCustomizer.class, () -> builder -> builder.stateStore(store))
                .run(context -> {
                    Cluster cluster = context.getBean(Cluster.class);
                    Files.delete(store);
                    await().atMost(BOUND)
                            .until(() -> cluster.state()
                                    .counter("probe")
                                    .add(1)
                                    .handle((done, failure) -> failure != null)
                                    .join());
                    assertThatThrownBy(() -> lock(context.getBean(LockProvider.class), "daily", Duration.ofMinutes(30)))
                            .hasMessageContaining("Cannot record lockAtLeastFor");
                    await().atMost(BOUND)
                            .until(() -> !cluster.cooldowns()
                                    .isActive("shedlock.orders:daily")
                                    .join());
                });
    }

    @Test
    void liveVoterThatCannotVoteEndsAnAttemptBeforeItsTimeout() throws Exception {
        try (Cluster voter = Hearsay.builder().name("v").bind("127.0.0.1:0").start()) {
            Contexts.runner()
                    .withPropertyValues(
                            "hearsay.voters=v",
                            "hearsay.seeds=127.0.0.1:" + voter.self().address().getPort())
                    .run(context -> assertThatThrownBy(
                                    () -> lock(context.getBean(LockProvider.class), "job", Duration.ZERO))
                            .hasMessageContaining("a lease needs 1 of 1 voters"));
        }
    }

    @Test
    void attemptWaitsForAVoterThatIsStarting() throws Exception {
        try (Cluster voter = Hearsay.builder()
                .name("v")
                .bind("127.0.0.1:0")
                .voters("v")
                .maxLeaseTerm(Duration.ofMinutes(5))
                .start()) {
            Contexts.runner()
                    .withPropertyValues(
                            "hearsay.voters=v",
                            "hearsay.max-lease-term=5m",
                            "hearsay.seeds=127.0.0.1:" + voter.self().address().getPort())
                    .run(context -> assertThatThrownBy(
                                    () -> lock(context.getBean(LockProvider.class), "job", Duration.ZERO))
                            .hasMessageContaining("within 10 s (v: starting)"));
        }
    }
}
