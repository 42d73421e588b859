package dev.hearsay.spring.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConfigDiscoveryAnalyzerTest {
    @Test
    void configClientIsToldToNameItsServer() {
        var analyzer = new ConfigDiscoveryAnalyzer();
        var failure = new IllegalStateException(
                "org.springframework.cloud.config.client.ConfigServerInstanceProvider$Function has not been registered");
        assertThat(analyzer.analyze(failure).getAction()).contains("spring.config.import=configserver:");
        assertThat(analyzer.analyze(new IllegalStateException())).isNull();
    }
}
