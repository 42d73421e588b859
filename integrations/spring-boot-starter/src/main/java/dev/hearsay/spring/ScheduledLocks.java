package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.JobOffers;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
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
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ReflectionUtils.MethodFilter;

/**
 * Offers the application's {@code @Scheduled} methods that have a lock as jobs, so that an instance which does not serve can
 * leave them to one that does. Thread-safe.
 *
 * <p>ShedLock skips a refused run for good. So an instance stands back only from a call of its scheduler, and only for an
 * instance that repeats the same lock on the same schedule. Nobody else would make up for a call by the application.
 */
final class ScheduledLocks implements ApplicationListener<ContextRefreshedEvent> {
    private static final Logger log = LoggerFactory.getLogger(ScheduledLocks.class);

    private record LockedMethod(String lock, String method) {}

    private final Cluster cluster;
    private final ConfigurableApplicationContext context;
    private final LockNames names;
    private final Map<LockedMethod, String> jobs = new ConcurrentHashMap<>();

    ScheduledLocks(Cluster cluster, ConfigurableApplicationContext context, LockNames names) {
        this.cluster = cluster;
        this.context = context;
        this.names = names;
    }

    /** Returns whether another instance does the run for which this thread asks for the lock. */
    CompletableFuture<Boolean> isLeftToAnother(String lock) {
        String job = cluster.self().serving()
                ? null
                : methodOfScheduler()
                        .map(method -> jobs.get(new LockedMethod(lock, method)))
                        .orElse(null);
        return job == null
                ? CompletableFuture.completedFuture(false)
                : cluster.feature(JobOffers.class).isLeftToAnother(job);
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
        Map<String, String> schedules = schedules();
        for (String name : context.getBeanFactory().getSingletonNames()) {
            Object bean = context.getBeanFactory().getSingleton(name);
            if (bean != null) {
                scheduledMethods(bean).forEach(task -> offer(task, schedules.get(task.toString()), locks));
            }
        }
    }

    /** Returns the schedules of each method. Spring hides a task's method, but a task's text is that of its runnable. */
    private Map<String, String> schedules() {
        Map<String, String> schedules = new HashMap<>();
        context.getBeanProvider(ScheduledTaskHolder.class).stream()
                .flatMap(holder -> holder.getScheduledTasks().stream())
                .map(ScheduledTask::getTask)
                .sorted(Comparator.comparing(ScheduledLocks::schedule))
                .forEach(task -> schedules.merge(task.toString(), schedule(task), String::concat));
        return schedules;
    }

    /** Empty for a task that runs once. */
    private static String schedule(Task task) {
        if (task instanceof CronTask cron) {
            return "[" + cron.getExpression() + "]";
        }
        return task instanceof IntervalTask interval ? "[" + interval.getIntervalDuration() + "]" : "";
    }

    private static List<ScheduledMethodRunnable> scheduledMethods(Object bean) {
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

    private void offer(ScheduledMethodRunnable task, @Nullable String schedule, LockConfigurationExtractor locks) {
        Optional<String> lock;
        try {
            lock = locks.getLockConfiguration(task).map(LockConfiguration::getName);
        } catch (RuntimeException e) {
            log.debug("The lock of {} is invalid, which each of its runs reports", task, e);
            return;
        }
        lock.ifPresent(names::checkSharing);
        if (lock.isPresent() && schedule != null && !schedule.isEmpty()) {
            String job = schedule + cluster.leases().group() + " " + names.of(lock.get());
            jobs.put(new LockedMethod(lock.get(), task.getMethod().getName()), job);
            cluster.feature(JobOffers.class).offer(job);
        }
    }
}
