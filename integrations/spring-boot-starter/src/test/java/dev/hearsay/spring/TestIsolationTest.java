package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.SeedSource;
import dev.hearsay.spring.test.Applications;
import dev.hearsay.spring.test.HearsayTest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;

/** The application's file, beans and customizer all point to a running member, which a test must not meet unasked. */
@Tag("slow")
class TestIsolationTest {
    private static final String PRODUCTION = "spring.config.name=production";
    private static final String KEY = "AAECAwQFBgcICQoLDA0ODw==";
    private static final AtomicInteger SOURCE_CALLS = new AtomicInteger();

    @TempDir
    private static Path folder;

    private static Cluster running;

    @BeforeAll
    static void startProduction() {
        running = Hearsay.builder()
                .name("production")
                .bind("127.0.0.1", 0)
                .encrypt(KEY)
                .label("shop")
                .start();
        running.state().map("flags", Codec.TEXT).put("sale", "on").join();
        System.setProperty("production.address", address());
        System.setProperty("production.folder", folder.toString());
    }

    @AfterAll
    static void stopProduction() {
        running.close();
        System.clearProperty("production.address");
        System.clearProperty("production.folder");
    }

    private static String address() {
        return "127.0.0.1:" + running.self().address().getPort();
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(HearsayAutoConfiguration.class)
    static class App {
        @Bean
        SeedSource registry() {
            return self -> {
                SOURCE_CALLS.incrementAndGet();
                return List.of(address());
            };
        }

        @Bean
        HearsayCustomizer customizer(SeedSource registry) {
            return builder -> builder.seeds(address()).seedSource(registry).stateStore(folder.resolve("customized"));
        }
    }

    private static void assertInheritsNothing(Cluster cluster) {
        assertThat(SOURCE_CALLS).hasValue(0);
        assertThat(folder).isEmptyDirectory();
        assertThat(cluster.leases().voters()).doesNotContain("production");
    }

    @Nested
    @DirtiesContext
    @SpringBootTest(classes = App.class, webEnvironment = WebEnvironment.NONE, properties = PRODUCTION)
    class WithoutSeeds {
        @Test
        void contextIsAloneAndItsOwnVoter(@Autowired Cluster cluster) {
            assertThat(cluster.members()).hasSize(1);
            assertThat(cluster.join(address()).join().contacted()).isZero();
            assertThat(running.member(cluster.self().name())).isEmpty();
            assertThat(cluster.leases().voters()).containsExactly(cluster.self().name());
            assertInheritsNothing(cluster);
        }
    }

    @Nested
    @DirtiesContext
    @SpringBootTest(classes = App.class, webEnvironment = WebEnvironment.NONE, properties = PRODUCTION)
    class WithItsOwnSeeds {
        @DynamicPropertySource
        static void seeds(DynamicPropertyRegistry properties) {
            properties.add("hearsay.seeds", TestIsolationTest::address);
            properties.add("hearsay.voters", () -> "");
        }

        @Test
        void contextJoinsBeforeTheTestBegins(@Autowired Cluster cluster) {
            assertThat(cluster.state().map("flags", Codec.TEXT).get("sale")).isEqualTo("on");
            assertInheritsNothing(cluster);
        }
    }

    @Nested
    @DirtiesContext
    @SpringBootTest(classes = App.class, webEnvironment = WebEnvironment.NONE, properties = PRODUCTION)
    @TestPropertySource(locations = "classpath:shop/application.properties")
    class WithTheApplicationsFile {
        @Test
        void contextHasNoSeeds(@Autowired Cluster cluster, @Autowired HearsayProperties properties) {
            assertThat(properties.seeds()).isEmpty();
            assertInheritsNothing(cluster);
        }
    }

    @Nested
    @HearsayTest(
            value = App.class,
            properties = {PRODUCTION, "spring.main.web-application-type=none"})
    class WithSeveralInstances {
        @Test
        void instancesMeetOnlyEachOther(Applications applications) {
            Cluster cluster = applications.get(1).getBean(Cluster.class);
            assertThat(cluster.members()).hasSize(2);
            assertThat(cluster.leases().voters()).containsExactly("instance-0");
            assertInheritsNothing(cluster);
        }
    }
}
