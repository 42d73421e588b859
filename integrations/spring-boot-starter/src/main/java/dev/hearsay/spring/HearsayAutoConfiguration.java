package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.spring.join.FirstJoin;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/** Provides the {@link Cluster} bean, and ties it to the application's start and shutdown. */
@AutoConfiguration(before = ApplicationAvailabilityAutoConfiguration.class)
@ConditionalOnHearsay
@EnableConfigurationProperties(HearsayProperties.class)
@Import({ListenerConfiguration.class, ShedLockConfiguration.class, SeedTableConfiguration.class})
public final class HearsayAutoConfiguration {
    HearsayAutoConfiguration(Environment environment) {
        new UnknownProperties().refuse(environment);
    }

    @Bean
    @ConditionalOnMissingBean
    Cluster hearsayCluster(
            HearsayProperties properties,
            ConfigurableEnvironment environment,
            ObjectProvider<HearsayCustomizer> customizers,
            ObjectProvider<SslBundles> bundles,
            JoinHold hold) {
        Cluster cluster = new ClusterFactory(properties, environment)
                .start(
                        customizers.orderedStream().toList(),
                        bundles.getIfAvailable(),
                        hold.applicationSources("hearsayCluster"));
        hold.onStarted(cluster, "hearsayCluster");
        return cluster;
    }

    @Bean
    static JoinHold hearsayJoinHold(ConfigurableListableBeanFactory beans, ConfigurableEnvironment environment) {
        return new JoinHold(beans, environment);
    }

    @Bean
    static ServingStart hearsayServing(ConfigurableListableBeanFactory beans) {
        return new ServingStart(beans);
    }

    @Bean
    static ProbeResults hearsayProbeResults() {
        return new ProbeResults();
    }

    @Bean
    static ListenerSubscriptions hearsayListeners(ConfigurableApplicationContext context) {
        return new ListenerSubscriptions(context);
    }

    @Bean
    static PartitionsHandoff hearsayHandoff(ConfigurableApplicationContext context) {
        return new PartitionsHandoff(context);
    }

    @Bean
    FirstJoin hearsayFirstJoin(Cluster cluster, JoinHold hold) {
        return hold.join(cluster);
    }

    @Bean
    @ConditionalOnMissingBean(ApplicationAvailability.class)
    static MemberAvailability applicationAvailability(ApplicationContext context) {
        return new MemberAvailability(context);
    }

    @Bean
    SeedJoin hearsayJoin(FirstJoin join) {
        return new SeedJoin(join);
    }

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    Leases hearsayLeases(Cluster cluster) {
        return cluster.leases();
    }

    @Bean
    JobShutdown hearsayJobs(Cluster cluster, HearsayProperties properties, ConfigurableApplicationContext context) {
        return new JobShutdown(cluster, context, properties);
    }

    @Bean
    VoterStart hearsayVoter(Cluster cluster, HearsayProperties properties) {
        return new VoterStart(cluster, properties);
    }

    @Bean
    ServiceRegistration hearsayRegistration(Cluster cluster, HearsayProperties properties, ApplicationContext context) {
        return new ServiceRegistration(cluster, properties, context);
    }
}
