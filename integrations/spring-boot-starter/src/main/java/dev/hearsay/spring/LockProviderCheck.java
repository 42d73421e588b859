package dev.hearsay.spring;

import dev.hearsay.spring.join.TestIsolation;
import java.util.Set;
import net.javacrumbs.shedlock.core.LockConfigurationExtractor;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * Fails the start if a scheduled task has a lock that nobody provides, because ShedLock finds that out only at each run. A
 * test's context is exempt: the settings may come with the deployment.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(LockProvider.class)
final class LockProviderCheck implements SmartInitializingSingleton {
    private final ConfigurableApplicationContext context;

    LockProviderCheck(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    public void afterSingletonsInstantiated() {
        LockConfigurationExtractor locks =
                context.getBeanProvider(LockConfigurationExtractor.class).getIfUnique();
        if (locks == null
                || BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, LockProvider.class).length > 0
                || TestIsolation.isApplied(context.getEnvironment())) {
            return;
        }
        Set<String> scheduled = ScheduledLocks.schedules(context).keySet();
        for (ScheduledMethodRunnable task : ScheduledLocks.scheduledMethods(context)) {
            if (scheduled.contains(task.toString())
                    && ScheduledLocks.lockOf(task, locks).isPresent()) {
                throw new InvalidPropertyException(
                        "hearsay.shedlock",
                        task + " has a @SchedulerLock, but there is no LockProvider, so it would never run."
                                + " Set hearsay.voters, or hearsay.shedlock=claims if a network partition may run the"
                                + " task twice, or define your own LockProvider");
            }
        }
    }
}
