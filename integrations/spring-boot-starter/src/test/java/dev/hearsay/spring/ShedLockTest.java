package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.api.Cluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** ShedLock's own annotations and interceptor, on leases and on claims. */
@Tag("slow")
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
}
