package dev.hearsay.boot;

import static dev.hearsay.boot.Fixtures.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.spring.HearsayListener;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

/** A mock of the cluster reaches the application's beans, while the starter's own parts keep working. */
@Tag("slow")
@Timeout(120)
class MockedClusterTest {
    static class Prices {
        private final AtomicInteger loads = new AtomicInteger();

        @Cacheable("prices")
        public int load(String item) {
            return loads.incrementAndGet();
        }

        @CacheEvict("prices")
        public void change(String item) {}
    }

    record Shop(Cluster cluster, List<String> heard) {
        @HearsayListener("news")
        void onNews(TopicMessage<String> message) {
            heard.add(message.payload());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableCaching
    @Import(Prices.class)
    static class App {
        @Bean
        Shop shop(Cluster cluster) {
            return new Shop(cluster, new CopyOnWriteArrayList<>());
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class OwnBean {
        @Bean
        Cluster cluster() {
            throw new AssertionError("the mock replaces this bean");
        }
    }

    @TestPropertySource(
            properties = {
                "spring.application.name=orders",
                "spring.cloud.bus.enabled=false",
                "hearsay.name=app",
                "hearsay.shedlock=claims"
            })
    @DirtiesContext
    abstract static class Cases {
        private static Cluster seed;

        @DynamicPropertySource
        static void seeds(DynamicPropertyRegistry properties) {
            seed = Hearsay.builder().name("seed").bind("127.0.0.1", 0).start();
            properties.add(
                    "hearsay.seeds", () -> "127.0.0.1:" + seed.self().address().getPort());
        }

        @AfterAll
        static void stopSeed() {
            seed.close();
        }

        abstract Cluster replacement();

        @Test
        void only_the_applications_beans_get_it(@Autowired Shop shop) {
            assertThat(shop.cluster()).isSameAs(replacement());
            eventually(() -> assertThat(seed.members()).hasSize(2));
        }

        @Test
        void listeners_hear_the_seed(@Autowired Shop shop) {
            eventually(() -> assertThat(seed.topic("news").subscribers().join()).contains("app"));
            seed.topic("news", Codec.TEXT).publish("hello").join();
            eventually(() -> assertThat(shop.heard()).containsExactly("hello"));
        }

        @Test
        void the_cache_stores_and_evicts(@Autowired Prices prices) {
            eventually(() -> assertThat(prices.load("tea")).isEqualTo(prices.load("tea")));
            int before = prices.load("tea");
            prices.change("tea");
            assertThat(prices.load("tea")).isGreaterThan(before);
        }

        @Test
        void locks_and_discovery_work(
                @Autowired Leases leases, @Autowired DiscoveryClient discovery, ApplicationContext context) {
            assertThat(context.getBean("hearsayLockProvider")).isNotNull();
            assertThat(leases.tryClaim("migration").join()).isPresent();
            assertThat(seed.leases().tryClaim("migration").join()).isEmpty();
            seed.services().register(Service.of("stock", 80)).join();
            eventually(() -> assertThat(discovery.getServices()).contains("stock"));
        }
    }

    @Nested
    @SpringBootTest(classes = App.class)
    class MockOfTheStartersBean extends Cases {
        @MockitoBean
        Cluster cluster;

        @Override
        Cluster replacement() {
            return cluster;
        }
    }

    @Nested
    @SpringBootTest(classes = {App.class, OwnBean.class})
    class MockOfTheApplicationsBean extends Cases {
        @MockitoBean
        Cluster cluster;

        @Override
        Cluster replacement() {
            return cluster;
        }
    }

    @Nested
    @SpringBootTest(classes = App.class)
    class Spy extends Cases {
        @MockitoSpyBean
        Cluster cluster;

        @Override
        Cluster replacement() {
            return cluster;
        }
    }
}
