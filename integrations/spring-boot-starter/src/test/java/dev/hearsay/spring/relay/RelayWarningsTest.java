package dev.hearsay.spring.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.api.Cluster;
import dev.hearsay.spring.Contexts;
import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelayWarningsTest {
    /** The member binds to loopback. The address is only passed to the check. */
    @ParameterizedTest
    @CsvSource({
        "BUS, 192.0.2.1, hearsay.label=shop, can change this application's properties",
        "STOMP, 192.0.2.1, hearsay.label=shop, can read and forge",
        "BUS, 192.0.2.1, hearsay.encrypt=AAECAwQFBgcICQoLDA0ODw==,",
        "BUS, 127.0.0.1, hearsay.label=shop,",
        "BUS, 127.0.0.1, spring.rabbitmq.virtual-host=shop, spring.rabbitmq.* has no effect"
    })
    void openPortAndLeftoverPropertiesAreNamed(RelayWarnings relay, String address, String property, String warning) {
        Contexts.runner()
                .withPropertyValues(property)
                .run(context -> assertThat(relay.find(
                                InetAddress.getByName(address),
                                context.getBean(Cluster.class).stats(),
                                context))
                        .hasSize(warning == null ? 0 : 1)
                        .allMatch(line -> line.contains(warning)));
    }
}
