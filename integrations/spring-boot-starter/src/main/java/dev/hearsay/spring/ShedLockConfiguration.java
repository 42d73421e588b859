package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.RealMember;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Provides ShedLock's {@link LockProvider} if the application has none, and names voters or asks for it. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(LockProvider.class)
@Conditional(ShedLockConfiguration.Wanted.class)
@ConditionalOnMissingBean(LockProvider.class)
final class ShedLockConfiguration {
    private final Cluster cluster;
    private final LockNames names;

    ShedLockConfiguration(RealMember member, HearsayProperties properties, Environment environment) {
        this.cluster = member.cluster();
        this.names = new LockNames(properties.jobs().namespace(), environment);
    }

    @Bean
    ScheduledLocks hearsayScheduledLocks(ConfigurableApplicationContext context) {
        return new ScheduledLocks(cluster, context, names);
    }

    @Bean
    LockProvider hearsayLockProvider(HearsayProperties properties, ScheduledLocks scheduled, JobShutdown shutdown) {
        return new HearsayLockProvider(cluster, properties, names, scheduled, shutdown);
    }

    @Bean
    static BeanFactoryPostProcessor hearsayLockProviderCondition(Environment environment) {
        return new Wanted().removing(environment, "hearsayScheduledLocks", "hearsayLockProvider");
    }

    static final class Wanted extends DeployedCondition {
        @Override
        boolean isWanted(Environment environment) {
            Binder binder = Binder.get(environment);
            return !environment.getProperty("hearsay.shedlock", "").isBlank()
                    || binder.bind("hearsay.voters", Bindable.listOf(String.class))
                            .map(voters -> !voters.isEmpty())
                            .orElse(false);
        }
    }
}
