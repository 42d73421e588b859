package dev.hearsay.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.api.Codec;
import dev.hearsay.spring.HearsayCodecs;
import dev.hearsay.spring.test.Applications;
import dev.hearsay.spring.test.HearsayTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/** An application that has set its mapper to refuse missing fields keeps that check in its listeners. */
@HearsayTest(
        value = StrictJsonTest.App.class,
        instances = 0,
        properties = {
            "spring.main.web-application-type=none",
            "spring.main.lazy-initialization=true",
            "spring.cloud.bus.enabled=false"
        })
class StrictJsonTest {
    @EnableAutoConfiguration
    static class App {}

    record Price(String item, int cents) {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "fail-on-missing-creator-properties",
                "fail-on-null-for-primitives",
                "FAIL_ON_NULL_FOR_PRIMITIVES"
            })
    void missingFieldIsRefusedAndAnAddedOneIgnored(String check, Applications applications) {
        ConfigurableApplicationContext context = applications.start(
                "spring.jackson.deserialization." + check + "=true",
                "spring.jackson2.deserialization." + check + "=true");
        Codec<Price> codec = context.getBean(HearsayCodecs.class).of(Price.class);

        assertThatThrownBy(() -> codec.decode("{\"item\":\"ink\",\"price\":990}".getBytes(UTF_8)))
                .hasStackTraceContaining("cents");
        assertThat(codec.decode("{\"item\":\"ink\",\"cents\":990,\"new\":1}".getBytes(UTF_8)))
                .isEqualTo(new Price("ink", 990));
    }
}
