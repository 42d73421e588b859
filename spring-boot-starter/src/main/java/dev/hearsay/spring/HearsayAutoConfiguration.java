package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Provides the {@link Cluster} bean, and ties it to the application's start and shutdown. */
@AutoConfiguration
@ConditionalOnHearsay
@EnableConfigurationProperties(HearsayProperties.class)
public final class HearsayAutoConfiguration {
    HearsayAutoConfiguration(Environment environment) {
        new UnknownProperties().refuse(environment);
    }

    @Bean
    @ConditionalOnMissingBean
    Cluster hearsayCluster(
            HearsayProperties properties, Environment environment, ObjectProvider<HearsayCustomizer> customizers) {
        return new ClusterFactory(properties, environment)
                .start(customizers.orderedStream().toList());
    }

    @Bean
    ListenerSubscriptions hearsayListeners(Cluster cluster, ConfigurableApplicationContext context) {
        return new ListenerSubscriptions(cluster, context);
    }

    @Bean
    SeedJoin hearsayJoin(Cluster cluster, HearsayProperties properties) {
        return new SeedJoin(cluster, properties);
    }

    @Bean
    ServiceRegistration hearsayRegistration(Cluster cluster, HearsayProperties properties, ApplicationContext context) {
        return new ServiceRegistration(cluster, properties, context);
    }
}
