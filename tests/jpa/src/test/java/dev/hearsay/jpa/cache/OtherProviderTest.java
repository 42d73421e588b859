package dev.hearsay.jpa.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.cache.ClusterCaches;
import dev.hearsay.cache.spring.HearsayCacheManager;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceException;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A JPA provider that is not Hibernate. */
@Tag("slow")
class OtherProviderTest {
    private final ApplicationContextRunner application =
            new ApplicationContextRunner().withUserConfiguration(Beans.class);

    static class Beans {
        @Bean
        Cluster cluster() {
            return Hearsay.builder().name("shop").bind("127.0.0.1", 0).start();
        }

        @Bean
        HearsayCacheManager cacheManager(Cluster cluster) {
            return HearsayCacheManager.start(ClusterCaches.builder(cluster));
        }

        @Bean
        EntityManagerFactory entityManagerFactory() {
            return foreign(EntityManagerFactory.class);
        }
    }

    private static <T> T foreign(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "unwrap" -> throw new PersistenceException("cannot unwrap " + arguments[0]);
                    case "getDelegate" -> proxy;
                    case "hashCode" -> 0;
                    case "equals" -> proxy == arguments[0];
                    default -> null;
                }));
    }

    @Test
    void startStopsAndNamesTheSetting() {
        application.run(context ->
                assertThat(context).getFailure().hasMessageContaining("hearsay.cache.allow-unchecked-jpa=true"));
    }

    @Test
    void settingLetsItsSessionsCache() {
        application.withPropertyValues("hearsay.cache.allow-unchecked-jpa=true").run(context -> {
            Cache cache = context.getBean(CacheManager.class).getCache("prices");
            TransactionSynchronizationManager.bindResource(this, new EntityManagerHolder(foreign(EntityManager.class)));
            try {
                cache.get("tea", () -> 1);
            } finally {
                TransactionSynchronizationManager.unbindResource(this);
            }
            assertThat(cache.get("tea", Integer.class)).isEqualTo(1);
        });
    }
}
