package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import dev.hearsay.wire.WireConfig;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Key and label survive the other calls of the builder, in any order. */
@Timeout(60)
class BuilderOrderTest {
    private static final String KEY = "AAECAwQFBgcICQoLDA0ODw==";
    private static final String OTHER_KEY = "EBESExQVFhcYGRobHB0eHw==";
    private static final WireConfig LABELLED =
            WireConfig.PLAIN.toBuilder().label("shop").build();
    private static final WireConfig KEYED =
            LABELLED.toBuilder().keyring(Keyring.of(GossipKey.parse(KEY))).build();

    private final Nodes nodes = Nodes.onOneLoop();

    @AfterEach
    void stop() {
        nodes.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "encrypt labelled",
                "labelled encrypt",
                "encrypt label compress",
                "compress label encrypt",
                "environment compress",
                "compress environment",
                "keyring compress",
                "compress keyring",
                "other-key keyring"
            })
    void onlyAMemberWithKeyAndLabelJoins(String calls) throws Exception {
        Hearsay.Builder builder = Nodes.builder("seed");
        for (String call : calls.split(" ")) {
            switch (call) {
                case "encrypt" -> builder.encrypt(KEY);
                case "other-key" -> builder.encrypt(OTHER_KEY);
                case "label" -> builder.label("shop");
                case "labelled" -> builder.wire(LABELLED);
                case "keyring" -> builder.wire(KEYED);
                case "compress" ->
                    builder.wire(WireConfig.PLAIN.toBuilder().compress(true).build());
                case "environment" -> builder.environment(Map.of("HEARSAY_ENCRYPT", KEY, "HEARSAY_LABEL", "shop"));
                default -> throw new IllegalArgumentException(call);
            }
        }
        String seed = Nodes.address(nodes.start(builder));
        Cluster stranger = nodes.start(Nodes.builder("stranger").wire(LABELLED));
        Cluster member = nodes.start(Nodes.builder("member").wire(KEYED));

        assertEquals(0, stranger.join(seed).get().contacted());
        assertEquals(1, member.join(seed).get().contacted());
    }
}
