package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.spring.test.Applications;
import dev.hearsay.spring.test.HearsayTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest(
        classes = TestContextsTest.App.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = "hearsay.seeds=")
@DirtiesContext
@HearsayTest(value = TestContextsTest.App.class, instances = 0, properties = "spring.main.web-application-type=none")
class TestContextsTest {
    private static final Cluster EARLIER =
            Hearsay.builder().name("earlier").bind("127.0.0.1", 0).start();

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(HearsayAutoConfiguration.class)
    static class App {}

    @DynamicPropertySource
    static void samePort(DynamicPropertyRegistry properties) {
        properties.add(
                "hearsay.bind", () -> "127.0.0.1:" + EARLIER.self().address().getPort());
    }

    @AfterAll
    static void stop() {
        EARLIER.close();
    }

    @Test
    void a_test_context_takes_a_free_port_if_its_own_is_in_use(@Autowired Cluster cluster) {
        assertThat(cluster.self().address()).isNotEqualTo(EARLIER.self().address());
    }

    @Test
    void instances_get_a_free_management_port_only_if_the_application_has_one(Applications applications) {
        String port = "management.server.port";
        assertThat(applications.start().getEnvironment().getProperty(port)).isNull();
        assertThat(applications
                        .start("spring.config.name=own-management-port")
                        .getEnvironment()
                        .getProperty(port))
                .isEqualTo("0");
    }
}
