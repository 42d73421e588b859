package dev.hearsay.cache.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Explains why Boot's JCache manager is missing. JHipster's applications pass that bean to Hibernate. */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class MissingJCacheAnalyzer extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {
    private final BeanFactory beans;

    MissingJCacheAnalyzer(BeanFactory beans) {
        this.beans = beans;
    }

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable failure, NoSuchBeanDefinitionException cause) {
        Class<?> type = cause.getBeanType();
        if (type == null
                || !type.getName().equals("javax.cache.CacheManager")
                || cause.getNumberOfBeansFound() > 0
                || !beans.containsBean(HearsayCacheAutoConfiguration.class.getName())) {
            return null;
        }
        return new FailureAnalysis(
                "A bean needs a javax.cache.CacheManager, usually for Hibernate's second-level cache. Spring Boot creates"
                        + " none, because hearsay-cache provides the caches. Hearsay has no second-level cache for Hibernate.",
                """
                1. Remove the beans that use javax.cache.CacheManager. In JHipster, empty the class CacheConfiguration and keep its annotations.
                2. Set spring.jpa.properties.hibernate.cache.use_second_level_cache=false.
                3. Move expiry and size to hearsay.cache.spec, as in maximumSize=10000,expireAfterWrite=1h.
                To keep JCache instead, set hearsay.cache.enabled=false.""",
                cause);
    }
}
