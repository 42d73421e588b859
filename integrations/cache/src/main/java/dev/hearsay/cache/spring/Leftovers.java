package dev.hearsay.cache.spring;

import dev.hearsay.api.Cluster;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** Warns at the start of settings and beans that remain from another cache provider. */
final class Leftovers implements BeanFactoryPostProcessor, SmartInitializingSingleton {
    private static final Logger LOG = LoggerFactory.getLogger(Leftovers.class);
    private static final String CACHE_TYPE = "spring.cache.type";

    /** Beans that configure Boot's cache managers. */
    private static final List<String> IGNORED_TYPES = List.of(
            "org.springframework.data.redis.cache.RedisCacheConfiguration",
            "org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer",
            "org.springframework.boot.cache.autoconfigure.JCacheManagerCustomizer",
            "com.github.benmanes.caffeine.cache.Caffeine");

    private final ApplicationContext context;
    private final Binder binder;

    Leftovers(ApplicationContext context) {
        this.context = context;
        this.binder = Binder.get(context.getEnvironment());
    }

    /** Runs before any bean is created, because a cache type whose library is gone fails the start. */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        String type = binder.bind(CACHE_TYPE, String.class).orElse("none");
        if (isEnabled()
                && !type.strip().equalsIgnoreCase("none")
                && beansOf(HearsayCacheManager.class).isEmpty()) {
            LOG.warn(
                    "spring.cache.type={} turns Hearsay's caches off: it sends no eviction to other instances."
                            + " Remove the property, or set hearsay.cache.enabled=false",
                    type);
        }
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (!isEnabled()) {
            return;
        }
        Map<String, CacheManager> managers = context.getBeansOfType(CacheManager.class, false, false);
        if (managers.values().stream().anyMatch(HearsayCacheManager.class::isInstance)) {
            checkRedisProperties();
            checkConfigurationBeans();
        } else if (!context.getEnvironment().containsProperty(CACHE_TYPE)) {
            managers.forEach(Leftovers::warnOfManager);
        }
        checkHibernate();
    }

    private static void warnOfManager(String bean, CacheManager manager) {
        if (!(manager instanceof NoOpCacheManager)) {
            LOG.warn(
                    "The CacheManager bean '{}' ({}) turns Hearsay's caches off. Remove the bean, or set hearsay.cache.enabled=false",
                    bean,
                    manager.getClass().getName());
        }
    }

    private void checkRedisProperties() {
        checkIgnored("key-prefix", "Use hearsay.cache.group to keep applications apart");
        checkIgnored("use-key-prefix", "Remove the property");
        checkIgnored("enable-statistics", "Add recordStats to hearsay.cache.spec");
        checkIgnored("cache-null-values", "Nulls are cached, except with @Cacheable(unless = \"#result == null\")");
    }

    private void checkIgnored(String setting, String advice) {
        String property = "spring.cache.redis." + setting;
        if (binder.bind(property, String.class).isBound()) {
            LOG.warn("{} has no effect on Hearsay's caches. {}", property, advice);
        }
    }

    private void checkConfigurationBeans() {
        IGNORED_TYPES.stream()
                .filter(this::isPresent)
                .flatMap(type -> beansOf(ClassUtils.resolveClassName(type, context.getClassLoader())).stream())
                .forEach(bean -> LOG.warn(
                        "The bean '{}' has no effect on Hearsay's caches. Move its expiry and size to hearsay.cache.spec,"
                                + " as in maximumSize=10000,expireAfterWrite=10m",
                        bean));
    }

    private void checkHibernate() {
        Map<String, String> jpa = binder.bind("spring.jpa.properties", Bindable.mapOf(String.class, String.class))
                .orElse(Map.of());
        String factory = jpa.getOrDefault("hibernate.cache.region.factory_class", "");
        String provider = factory + jpa.getOrDefault("hibernate.javax.cache.provider", "");
        String setting = jpa.get("hibernate.cache.use_second_level_cache");
        // Without the setting, Hibernate uses a region factory that it finds on the class path.
        boolean enabled = setting != null
                ? Boolean.parseBoolean(setting.strip())
                : !factory.isBlank() || isPresent("org.hibernate.cache.jcache.ConfigSettings");
        if (enabled && !provider.matches("(?i).*(hazelcast|redis|infinispan|ignite|NoCaching).*")) {
            LOG.warn(
                    "Hibernate's second-level cache is on, and Hearsay does not invalidate it. With a local provider, other"
                            + " instances keep serving changed and deleted rows."
                            + " Set spring.jpa.properties.hibernate.cache.use_second_level_cache=false");
        }
    }

    private boolean isEnabled() {
        return binder.bind("hearsay.cache.enabled", Boolean.class).orElse(true)
                && !beansOf(Cluster.class).isEmpty();
    }

    private boolean isPresent(String type) {
        return ClassUtils.isPresent(type, context.getClassLoader());
    }

    private List<String> beansOf(Class<?> type) {
        return List.of(context.getBeanNamesForType(type, true, false));
    }
}
