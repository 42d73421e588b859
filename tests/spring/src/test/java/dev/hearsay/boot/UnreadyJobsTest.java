package dev.hearsay.boot;

import static dev.hearsay.boot.Fixtures.PATIENCE;
import static dev.hearsay.boot.Fixtures.eventually;
import static dev.hearsay.boot.Fixtures.node;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.spring.HearsayAutoConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** An instance that has started and is unready leaves its jobs to a ready one, and nothing else. */
@Tag("slow")
class UnreadyJobsTest {
    private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({HearsayAutoConfiguration.class, TaskSchedulingAutoConfiguration.class})
    @EnableScheduling
    @EnableSchedulerLock(defaultLockAtMostFor = "1h")
    static class Application {
        @Bean
        Tasks tasks() {
            return new Tasks();
        }

        @Bean
        Caller caller(Tasks tasks) {
            return new Caller(tasks);
        }

        @Bean
        ManualScheduler taskScheduler() {
            return new ManualScheduler();
        }
    }

    static class Tasks {
        private final AtomicInteger runs = new AtomicInteger();

        @Scheduled(cron = "${report.cron:0 0 3 * * *}")
        @SchedulerLock(name = "${report.lock:report}")
        public void report() {
            runs.incrementAndGet();
        }

        @Scheduled(fixedRate = 1, timeUnit = TimeUnit.DAYS)
        @SchedulerLock(name = "daily")
        public void daily() {
            runs.incrementAndGet();
        }

        @Scheduled(initialDelay = 1)
        @SchedulerLock(name = "once")
        public void once() {
            runs.incrementAndGet();
        }

        public int runs() {
            return runs.get();
        }
    }

    record Caller(Tasks tasks) {
        @Scheduled(cron = "0 0 4 * * *")
        public void extraReport() {
            tasks.report();
        }
    }

    /** Keeps Spring's runnables, so that a test says when each is due. */
    @SuppressWarnings("serial")
    static class ManualScheduler extends ThreadPoolTaskScheduler {
        final Map<String, Runnable> tasks = new ConcurrentHashMap<>();

        private ScheduledFuture<?> keep(Runnable task) {
            String method = task.toString();
            tasks.put(method.substring(method.lastIndexOf('.') + 1), task);
            return getScheduledExecutor().schedule(() -> {}, 0, TimeUnit.SECONDS);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
            return keep(task);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, Instant time) {
            return keep(task);
        }

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
            return keep(task);
        }
    }

    @AfterEach
    void close() {
        instances.forEach(ConfigurableApplicationContext::close);
    }

    private ConfigurableApplicationContext start(String... properties) {
        return start(context -> {}, properties);
    }

    private interface Runner {
        void run(ApplicationContext context) throws Exception;
    }

    private ConfigurableApplicationContext start(Runner runner, String... properties) {
        String seed = instances.isEmpty()
                ? ""
                : "127.0.0.1:" + node(instances.get(0)).self().address().getPort();
        ConfigurableApplicationContext instance = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties("spring.main.banner-mode=off", "spring.application.name=orders", "hearsay.shedlock=claims")
                .properties("hearsay.bind=127.0.0.1:0", "hearsay.drain=0")
                .properties(properties)
                .initializers((GenericApplicationContext context) ->
                        context.registerBean(ApplicationRunner.class, () -> arguments -> runner.run(context)))
                .run("--hearsay.seeds=" + seed);
        instances.add(instance);
        return instance;
    }

    private void setReady(ApplicationContext instance, boolean ready) {
        AvailabilityChangeEvent.publish(
                instance, ready ? ReadinessState.ACCEPTING_TRAFFIC : ReadinessState.REFUSING_TRAFFIC);
        String name = node(instance).self().name();
        for (ApplicationContext each : instances) {
            eventually(() -> assertThat(node(each).members())
                    .anyMatch(member -> member.name().equals(name) && member.serving() == ready));
        }
    }

    /** Returns whether the task's body runs when the scheduler calls it. */
    private static boolean runs(ApplicationContext instance, String method) {
        return runs(instance, instance.getBean(ManualScheduler.class).tasks.get(method));
    }

    private static boolean runs(ApplicationContext instance, Runnable call) {
        eventually(() -> assertThat(node(instance).leases().claims()).isEmpty());
        int before = instance.getBean(Tasks.class).runs();
        call.run();
        return instance.getBean(Tasks.class).runs() > before;
    }

    private ApplicationContext startBesideAReadyOne(String... properties) {
        assertThat(runs(start(), "daily")).isTrue();
        ApplicationContext unready = start(properties);
        setReady(unready, false);
        eventually(() -> assertThat(runs(unready, "daily")).isFalse());
        return unready;
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "true"})
    void scheduledTaskRunsAtAnUnreadyInstanceOnlyIfNoneIsReady(String lazy) {
        ApplicationContext unready = startBesideAReadyOne("spring.main.lazy-initialization=" + lazy);
        ApplicationContext other = instances.get(0);
        assertThat(runs(other, "report")).isTrue();
        assertThat(runs(unready, "report")).isFalse();

        setReady(other, false);
        assertThat(runs(unready, "report")).isTrue();
        assertThat(runs(other, "report")).isTrue();
    }

    @Test
    void runThatTheReadyInstanceDoesNotBeginIsNotSkipped() {
        assertThat(runs(startBesideAReadyOne(), "report")).isTrue();
    }

    @Test
    void earlierRunOfTheReadyInstanceDoesNotCount() {
        String everySecond = "report.cron=* * * * * *";
        ApplicationContext ready = start(everySecond);
        ApplicationContext unready = start(everySecond);
        setReady(unready, false);
        eventually(() ->
                assertThat(runs(ready, "report") && !runs(unready, "report")).isTrue());

        eventually(() -> assertThat(runs(unready, "report")).isTrue());
    }

    @Test
    void callsThatNobodyElseWouldMakeAreNotRefused() {
        ApplicationContext unready = startBesideAReadyOne();
        assertThat(runs(instances.get(0), "report")).isTrue();

        assertThat(runs(unready, unready.getBean(Tasks.class)::report)).isTrue();
        assertThat(runs(unready, "extraReport")).isTrue();
        assertThat(runs(unready, "once")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"report.cron=0 0 5 * * *", "report.lock=report-eu"})
    void taskThatDiffersIsNotLeftToAReadyInstance(String difference) {
        ApplicationContext unready = startBesideAReadyOne(difference);
        assertThat(runs(instances.get(0), "report")).isTrue();
        assertThat(runs(unready, "report")).isTrue();
    }

    @Test
    void startingInstanceRunsItsFirstTasksAndJobs() {
        Leases.ClaimJob nothing = claim -> {};
        start().getBean(Leases.class).withClaims().lead("warm-up", nothing);

        start(context -> {
            CountDownLatch led = new CountDownLatch(1);
            try (var job = context.getBean(Leases.class).withClaims().lead("warm-up", claim -> led.countDown())) {
                assertThat(led.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
            }
            assertThat(runs(context, "daily")).isTrue();
        });
    }

    @Test
    void leaderThatBecomesUnreadyResigns() {
        ApplicationContext first = start();
        Cluster leader = node(first);
        Cluster follower = node(start());
        Leases.ClaimJob forever = claim -> new CountDownLatch(1).await();
        leader.leases().withClaims().lead("billing", forever);
        eventually(() -> assertThat(follower.leases().claims("billing")).isNotEmpty());
        follower.leases().withClaims().lead("billing", forever);

        setReady(first, false);

        eventually(() -> assertThat(follower.leases().claims("billing"))
                .anyMatch(holder -> holder.member().equals(follower.self().name())));
    }
}
