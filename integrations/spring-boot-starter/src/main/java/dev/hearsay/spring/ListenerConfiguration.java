package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.RequestInterceptor;
import dev.hearsay.api.partition.Partitions;
import io.micrometer.observation.ObservationRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.thread.Threading;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.task.VirtualThreadTaskExecutor;

/** What listeners and handlers run with: codecs, threads and tracing. */
@Configuration(proxyBeanMethods = false)
final class ListenerConfiguration {
    @Bean
    HearsayCodecs hearsayCodecs(ConfigurableListableBeanFactory beans) {
        return new HearsayCodecs(beans);
    }

    /** These beans work by existing, so nothing may ever ask for them. */
    @Bean
    static LazyInitializationExcludeFilter hearsayEagerBeans() {
        return LazyInitializationExcludeFilter.forBeanTypes(
                Partitions.class, Entities.class, Cluster.Subscription.class);
    }

    /** An application that injects its own interceptor by type still gets that one. */
    @Bean
    @Fallback
    @ConditionalOnClass(name = "io.micrometer.tracing.Tracer")
    RequestTracing hearsayTracing(ObjectProvider<ObservationRegistry> registries) {
        return new RequestTracing(registries);
    }

    /** Comes first, so that the application's customizers can override it. */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    HearsayCustomizer hearsayCallbacks(Environment environment, ObjectProvider<RequestInterceptor> interceptors) {
        return builder -> {
            interceptors.orderedStream().reduce(RequestInterceptor::andThen).ifPresent(builder::interceptor);
            if (Threading.VIRTUAL.isActive(environment)) {
                builder.executor(new VirtualThreadTaskExecutor("hearsay-virtual-"));
            }
        };
    }
}
