package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.KeyResult;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import dev.hearsay.wire.WireConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Queries about keys between neighboring rounds of encrypting a running cluster. Round 0 has no key. */
class KeysDuringRolloutTest {
    private static final GossipKey KEY = GossipKey.of(new byte[16]);
    private static final GossipKey OTHER = GossipKey.of(new byte[24]);

    private final Nodes nodes = Nodes.onOneLoop();

    @AfterEach
    void close() {
        nodes.close();
    }

    @ParameterizedTest
    @CsvSource({"0,0", "0,1", "1,0", "1,1", "1,2", "2,1", "2,2", "2,3"})
    void aMemberThatAllowsPlainTextAsksNobody(int asking, int asked) throws Exception {
        List<Cluster> pair = pair(asking, asked);
        var keys = pair.get(0).keys();
        for (KeyResult result : List.of(
                keys.list().get(20, TimeUnit.SECONDS),
                KeyChanges.failed(keys.install(OTHER)),
                KeyChanges.failed(keys.use(OTHER)),
                KeyChanges.failed(keys.remove(OTHER)))) {
            assertEquals(Set.of("asking"), result.messages().keySet());
            assertEquals("1/1 nodes reported failure", result.error());
            assertEquals(Map.of(), result.keys());
        }
        assertEquals(round(asked).keyring(), pair.get(1).wire().keyring());
    }

    @Test
    void aMemberThatAcceptsPlainTextRefusesOneThatDoesNot() throws Exception {
        List<Cluster> pair = pair(3, 2);
        KeyResult listed = pair.get(0).keys().list().get(20, TimeUnit.SECONDS);
        assertEquals(Map.of(KEY.toBase64(), 1), listed.keys());
        KeyResult installed = KeyChanges.failed(pair.get(0).keys().install(OTHER));
        assertTrue(installed.messages().get("asked").contains("plain text"), installed::toString);
        assertEquals(Keyring.of(KEY), pair.get(1).wire().keyring());
    }

    private List<Cluster> pair(int asking, int asked) throws Exception {
        List<Cluster> pair = List.of(start("asking", asking), start("asked", asked));
        Nodes.join(pair.get(0), pair.get(1));
        Nodes.awaitAlive(pair, 2);
        return pair;
    }

    /** A query's deadline follows from the gossip interval. */
    private Cluster start(String name, int round) {
        return nodes.start(Nodes.builder(name)
                .config(Nodes.FAST.toBuilder()
                        .gossipInterval(Duration.ofMillis(200))
                        .build())
                .wire(round(round)));
    }

    private static WireConfig round(int number) {
        return WireConfig.PLAIN.toBuilder()
                .keyring(number >= 1 ? Keyring.of(KEY) : null)
                .verifyOutgoing(number >= 2)
                .verifyIncoming(number >= 3)
                .build();
    }
}
