package dev.hearsay.spring;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.JobOffers;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockConfigurationExtractor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.scheduling.support.SimpleTriggerContext;
import org.springframework.util.ReflectionUtils.MethodFilter;

/**
 * Offers the application's {@code @Scheduled} methods that have a lock as jobs, so that an instance which does not serve can
 * leave them to one that does. Thread-safe.
 *
 * <p>ShedLock skips a refused run for good. So an instance stands back only from a call of its scheduler, and only for an
 * instance that has taken this run, with the same lock and schedule. Nobody else would make up for a call by the application.
 */
final class ScheduledLocks implements ApplicationListener<ContextRefreshedEvent> {
    private static final Logger log = LoggerFactory.getLogger(ScheduledLocks.class);

    /** How long an instance that does not serve waits for the other one to begin a run. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    /** A scheduler's timer can be ahead of the wall clock. */
    private static final Duration EARLY = Duration.ofMillis(250);

    private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

    private record Job(String name, List<Task> tasks) {}

    private final Cluster cluster;
    private final ConfigurableApplicationContext context;
    private final LockNames names;

    /** By lock and method. */
    private final Map<String, Map<String, Job>> jobs = new ConcurrentHashMap<>();

    ScheduledLocks(Cluster cluster, ConfigurableApplicationContext context, LockNames names) {
        this.cluster = cluster;
        this.context = context;
        this.names = names;
    }

    /** Returns the run for which this thread asks for the lock; null unless the scheduler has called an offered method. */
    @Nullable Run runOf(LockConfiguration lock) {
        return Optional.ofNullable(jobs.get(lock.getName()))
                .flatMap(byMethod -> methodOfScheduler().map(byMethod::get))
                .map(job -> new Run(job, lock.getLockAtLeastFor()))
                .orElse(null);
    }

    /** One call of the scheduler. Instances know a cron's run by the time of the next, and others by their age. */
    final class Run {
        private final Job job;
        private final long id;
        private final Duration wait;
        private final Duration validFor;

        private Run(Job job, Duration atLeast) {
            this.job = job;
            TriggerContext now = new SimpleTriggerContext(Clock.offset(Clock.system(ZoneId.systemDefault()), EARLY));
            Optional<Instant> next = job.tasks.stream()
                    .map(task ->
                            task instanceof CronTask cron ? cron.getTrigger().nextExecution(now) : null)
                    .filter(Objects::nonNull)
                    .min(Comparator.naturalOrder());
            id = next.map(Instant::getEpochSecond).orElse(0L);
            validFor = job.tasks.stream()
                    .map(task -> task instanceof IntervalTask each ? each.getIntervalDuration() : FOREVER)
                    .reduce(FOREVER, ScheduledLocks::shorter);
            Duration untilNext =
                    next.map(time -> Duration.between(Instant.now(), time)).orElse(FOREVER);
            // A longer wait would cost the next run, or outlast the lock of a third instance that has done this one.
            Duration limit = shorter(shorter(untilNext, validFor), atLeast.isZero() ? FOREVER : atLeast);
            wait = shorter(MAX_WAIT, limit.dividedBy(2));
        }

        CompletableFuture<Boolean> isLeftToAnother() {
            return cluster.self().serving()
                    ? CompletableFuture.completedFuture(false)
                    : cluster.feature(JobOffers.class).isLeftToAnother(job.name, id, wait);
        }

        /** Call it when this instance has the lock, or knows that another has. */
        void onTaken(CompletableFuture<Void> ended) {
            Runnable note = () -> cluster.feature(JobOffers.class).noteRun(job.name, id, validFor);
            note.run();
            if (job.tasks.stream().anyMatch(FixedDelayTask.class::isInstance)) {
                var _ = ended.thenRun(note);
            }
        }
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    /** Returns the method that Spring's scheduler has called on this thread. The walk hides the frames of reflection. */
    private static Optional<String> methodOfScheduler() {
        List<StackWalker.StackFrame> frames = StackWalker.getInstance().walk(all -> all.toList());
        for (int i = 1; i < frames.size(); i++) {
            if (frames.get(i).getClassName().equals(ScheduledMethodRunnable.class.getName())) {
                return Optional.of(frames.get(i - 1).getMethodName());
            }
        }
        return Optional.empty();
    }

    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        LockConfigurationExtractor locks =
                context.getBeanProvider(LockConfigurationExtractor.class).getIfUnique();
        if (locks == null || !event.getApplicationContext().equals(context)) {
            return;
        }
        Map<String, List<Task>> schedules = schedules(context);
        for (ScheduledMethodRunnable task : scheduledMethods(context)) {
            lockOf(task, locks)
                    .ifPresent(lock -> offer(task, schedules.getOrDefault(task.toString(), List.of()), lock));
        }
    }

    /** Returns the {@code @Scheduled} methods that ShedLock can lock. */
    static List<ScheduledMethodRunnable> scheduledMethods(ConfigurableApplicationContext context) {
        return Stream.of(context.getBeanFactory().getSingletonNames())
                .flatMap(name -> Stream.ofNullable(context.getBeanFactory().getSingleton(name)))
                .flatMap(bean -> methodsOf(bean).stream())
                .toList();
    }

    /** Returns the schedules of each method. Spring hides a task's method, but a task's text is that of its runnable. */
    static Map<String, List<Task>> schedules(ConfigurableApplicationContext context) {
        return context.getBeanProvider(ScheduledTaskHolder.class).stream()
                .flatMap(holder -> holder.getScheduledTasks().stream())
                .map(ScheduledTask::getTask)
                .sorted(Comparator.comparing(ScheduledLocks::schedule))
                .collect(groupingBy(Task::toString));
    }

    /** Empty for a task that runs once. */
    private static String schedule(Task task) {
        if (task instanceof CronTask cron) {
            return "[" + cron.getExpression() + "]";
        }
        return task instanceof IntervalTask interval ? "[" + interval.getIntervalDuration() + "]" : "";
    }

    private static List<ScheduledMethodRunnable> methodsOf(Object bean) {
        // ShedLock locks only the methods of proxies.
        if (!AopUtils.isAopProxy(bean)) {
            return List.of();
        }
        Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
        return MethodIntrospector.selectMethods(type, (MethodFilter) ScheduledLocks::isScheduled).stream()
                .map(method ->
                        new ScheduledMethodRunnable(bean, AopUtils.selectInvocableMethod(method, bean.getClass())))
                .toList();
    }

    private static boolean isScheduled(Method method) {
        return !AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class)
                .isEmpty();
    }

    static Optional<String> lockOf(ScheduledMethodRunnable task, LockConfigurationExtractor locks) {
        try {
            return locks.getLockConfiguration(task).map(LockConfiguration::getName);
        } catch (RuntimeException e) {
            log.debug("The lock of {} is invalid, which each of its runs reports", task, e);
            return Optional.empty();
        }
    }

    private void offer(ScheduledMethodRunnable task, List<Task> schedules, String lock) {
        String schedule = schedules.stream().map(ScheduledLocks::schedule).collect(joining());
        if (!schedule.isEmpty()) {
            String job = schedule + cluster.leases().group() + " " + names.of(lock);
            jobs.computeIfAbsent(lock, same -> new ConcurrentHashMap<>())
                    .put(task.getMethod().getName(), new Job(job, schedules));
            cluster.feature(JobOffers.class).offer(job);
        }
    }
}
