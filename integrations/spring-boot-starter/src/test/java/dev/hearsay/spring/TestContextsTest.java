package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.spring.test.Applications;
import dev.hearsay.spring.test.HearsayTest;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Configuration;

@HearsayTest(value = TestContextsTest.App.class, instances = 0, properties = "spring.main.web-application-type=none")
class TestContextsTest {
    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(HearsayAutoConfiguration.class)
    static class App {}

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
