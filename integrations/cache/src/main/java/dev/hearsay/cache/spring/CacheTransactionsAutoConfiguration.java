package dev.hearsay.cache.spring;

import org.springframework.aop.Advisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.cache.interceptor.BeanFactoryCacheOperationSourceAdvisor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;

/** Follows annotated calls, transactions and sessions, also for an application that makes its {@link HearsayCacheManager} itself. */
@AutoConfiguration
@ConditionalOnBean(BeanFactoryCacheOperationSourceAdvisor.class)
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
final class CacheTransactionsAutoConfiguration {
    private CacheTransactionsAutoConfiguration() {}

    @Bean(CachedCall.ADVISOR)
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor hearsayCachedCalls(BeanFactoryCacheOperationSourceAdvisor caching, BeanFactory beans) {
        return CachedCall.around(caching, beans);
    }

    @Bean
    static OpenSessions hearsayOpenSessions(ObjectProvider<HearsayCacheManager> managers) {
        return new OpenSessions(managers);
    }
}
