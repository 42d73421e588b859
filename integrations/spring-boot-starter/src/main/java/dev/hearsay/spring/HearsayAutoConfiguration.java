package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.RealMember;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.spring.join.FirstJoin;
import dev.hearsay.spring.join.TestIsolation;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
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
@Import({
    ListenerConfiguration.class,
    JobStart.class,
    KeepAlive.class,
    ShedLockConfiguration.class,
    LockProviderCheck.class,
    SeedTableConfiguration.class
})
public final class HearsayAutoConfiguration {
    HearsayAutoConfiguration(Environment environment) {
        new UnknownProperties().check(environment);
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

    /** Behind a test's mock it starts a member of its own, which is as isolated as that of any test. */
    @Bean
    RealMember hearsayRealMember(
            Cluster bean,
            HearsayProperties properties,
            ConfigurableEnvironment environment,
            ObjectProvider<HearsayCustomizer> customizers,
            ObjectProvider<SslBundles> bundles,
            JoinHold hold,
            StartGates gates) {
        if (!TestIsolation.isApplied(environment) || !MockedMember.isMock(bean)) {
            return () -> bean;
        }
        Cluster cluster = new ClusterFactory(properties, environment)
                .start(customizers.orderedStream().toList(), bundles.getIfAvailable(), List.of());
        gates.hold(cluster);
        hold.hold(cluster);
        return new MockedMember(cluster);
    }

    @Bean
    static JoinHold hearsayJoinHold(ConfigurableListableBeanFactory beans, ConfigurableEnvironment environment) {
        return new JoinHold(beans, environment);
    }

    @Bean
    static StartGates hearsayGates(ApplicationContext context) {
        return new StartGates(context);
    }

    @Bean
    @ConditionalOnClass(name = "org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups")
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
    FirstJoin hearsayFirstJoin(RealMember member, JoinHold hold) {
        return hold.join(member.cluster());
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
    Leases hearsayLeases(RealMember member) {
        return member.cluster().leases();
    }

    @Bean
    JobShutdown hearsayJobs(RealMember member, HearsayProperties properties, ConfigurableApplicationContext context) {
        return new JobShutdown(member.cluster(), context, properties);
    }

    @Bean
    VoterStart hearsayVoter(RealMember member, HearsayProperties properties) {
        return new VoterStart(member.cluster(), properties);
    }

    @Bean
    ServiceRegistration hearsayRegistration(
            RealMember member, HearsayProperties properties, ApplicationContext context) {
        return new ServiceRegistration(member.cluster(), properties, context);
    }
}
