package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.net.host.EnvironmentVariable;
import dev.hearsay.wire.WireConfig;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvironmentTest {
    private static final String KEY = "T9jncgl9mbLus+baTTa7q7nPSUrXwbDi2dhbtqir37s=";

    private static Hearsay.Builder node() {
        return Hearsay.builder().name("mine").bind("127.0.0.1", 0);
    }

    @Test
    void variables_lead_a_node_into_a_cluster_with_key_and_label() {
        WireConfig labelled = WireConfig.PLAIN.toBuilder().label("shop").build();
        try (Cluster seed = node().wire(labelled).encrypt(KEY).start();
                Cluster pod = node().environment(Map.of(
                                "HEARSAY_NAME", "orders-1",
                                "HEARSAY_ADVERTISE", "127.0.0.1",
                                "HEARSAY_SEEDS", " , " + seed.self().address() + ",",
                                "HEARSAY_LABEL", "shop",
                                "HEARSAY_ENCRYPT", KEY + "\r\n",
                                "HEARSAY_TAGS_ZONE", "a"))
                        .start()) {
            Await.until("the pod has joined", () -> seed.member("orders-1").isPresent());
            assertEquals(Map.of("zone", "a"), pod.self().tags());
        }
    }

    @Test
    void empty_and_foreign_variables_change_nothing() {
        Map<String, String> variables =
                Map.of("HEARSAY_NAME", " ", "HEARSAY_TAGS_ZONE", "", "HEARSAY_PORT", "tcp://", "POD_NAME", "other");
        try (Cluster pod = node().environment(variables).start()) {
            assertEquals("mine", pod.self().name());
            assertEquals(Map.of(), pod.self().tags());
        }
    }

    @Test
    void only_variables_that_are_one_letter_away_get_a_warning() {
        Map<String, String> variables = Map.of(
                "HEARSAY_SEED", "a", "HEARSAY_TAG_ZONE", "a", "HEARSAY_SEEDS", "a", "HEARSAY_PORT", "a", "SEEDS", "a");
        assertEquals(
                List.of(
                        "The variable HEARSAY_SEED has no effect. Did you mean HEARSAY_SEEDS?",
                        "The variable HEARSAY_TAG_ZONE has no effect. Did you mean HEARSAY_TAGS_ZONE?"),
                EnvironmentVariable.mistyped(variables));
    }

    @ParameterizedTest
    @CsvSource({"HEARSAY_ENCRYPT,''", "HEARSAY_ENCRYPT,hunter2", "HEARSAY_SEEDS,a:b", "HEARSAY_ADVERTISE,a:70000"})
    void a_malformed_variable_is_named(String name, String value) {
        String message = assertThrows(IllegalArgumentException.class, () -> node().environment(Map.of(name, value)))
                .getMessage();
        assertTrue(message.startsWith(name + ": "), message);
        assertFalse(message.contains("hunter2"), message);
    }
}
