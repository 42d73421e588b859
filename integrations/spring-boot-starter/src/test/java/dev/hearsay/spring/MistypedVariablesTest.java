package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class MistypedVariablesTest {
    @ParameterizedTest
    @CsvSource({
        "HEARSAY_SEED, HEARSAY_SEEDS",
        "HEARSAY_ENCRIPT, HEARSAY_ENCRYPT",
        "HEARSAY_ENCRPYT, HEARSAY_ENCRYPT",
        "HEARSAY_SEESD, HEARSAY_SEEDS",
        "HEARSAY_NAMES, HEARSAY_NAME",
        "HEARSAY_JOINTIMOUT, HEARSAY_JOIN_TIMEOUT",
        "HEARSAY_STATEFILE, HEARSAY_STATE_FILE",
        "HEARSAY_TAG_ZONE, HEARSAY_TAGS_ZONE",
        "HEARSAY_SEEDS,",
        "HEARSAY_SEEDS_0,",
        "HEARSAY_JOINTIMEOUT,",
        "HEARSAY_JOIN_TIMEOUT,",
        "HEARSAY_TAGS_A_B,",
        "HEARSAY_CACHE_GROUP,",
        "HEARSAY_ALLOW_UNENCRYPTED,",
        "HEARSAY_PORT,",
        "HEARSAY_SERVICE_HOST,",
        "HEARSAY_LEASE_TOKEN,"
    })
    void onlyAVariableThatIsOneLetterAwayGetsAWarning(String variable, String meant) {
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .replace(
                        "systemEnvironment",
                        new SystemEnvironmentPropertySource("systemEnvironment", Map.of(variable, "s3cret")));
        environment.getPropertySources().remove("systemProperties");
        ConfigurationPropertySources.attach(environment);
        Logger log = (Logger) LoggerFactory.getLogger(UnknownProperties.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.addAppender(lines);
        log.setLevel(Level.WARN);
        try {
            new UnknownProperties().check(environment);
        } finally {
            log.detachAppender(lines);
        }

        assertThat(lines.list.stream().map(ILoggingEvent::getFormattedMessage))
                .isEqualTo(Stream.ofNullable(meant)
                        .map(name -> "The variable " + variable + " has no effect. Did you mean " + name + "?")
                        .toList());
    }
}
