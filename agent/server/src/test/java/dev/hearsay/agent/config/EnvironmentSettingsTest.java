package dev.hearsay.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvironmentSettingsTest {
    private static final Map<Setting, List<String>> ON = Map.of(Setting.ENVIRONMENT, List.of("true"));
    private static final Map<String, String> POD = Map.of(
            "HEARSAY_NAME", "pod",
            "HEARSAY_ADVERTISE", "fd00::7",
            "HEARSAY_SEEDS", "gossip",
            "HEARSAY_LABEL", "shop",
            "HEARSAY_ENCRYPT", "T9jncgl9mbLus+baTTa7q7nPSUrXwbDi2dhbtqir37s=\n",
            "HEARSAY_TAGS_ZONE", "a");

    @Test
    void without_the_flag_only_the_key_is_read() throws Exception {
        assertEquals(
                new ConfigSource(List.of(), Map.of(), Map.of("HEARSAY_ENCRYPT", POD.get("HEARSAY_ENCRYPT")))
                        .effective(),
                new ConfigSource(List.of(), Map.of(), POD).effective());
    }

    @Test
    void variables_are_defaults_that_name_their_origin(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("agent.yaml"), "node_name: mine\n");
        List<EffectiveSetting> all = new ConfigSource(List.of(file.toString()), ON, POD).effective();
        List<EffectiveSetting> expected = List.of(
                new EffectiveSetting("node_name", "mine", file + ", line 1"),
                new EffectiveSetting("advertise", "fd00::7", "HEARSAY_ADVERTISE"),
                new EffectiveSetting("retry_join", "gossip", "HEARSAY_SEEDS"),
                new EffectiveSetting("label", "shop", "HEARSAY_LABEL"),
                new EffectiveSetting("encrypt_key", "(hidden)", "HEARSAY_ENCRYPT"),
                new EffectiveSetting("tags.zone", "a", "HEARSAY_TAGS_ZONE"));
        assertTrue(all.containsAll(expected), all.toString());
    }

    @Test
    void a_mistyped_variable_gets_a_warning() throws Exception {
        assertEquals(
                List.of("Warning: The variable HEARSAY_SEED has no effect. Did you mean HEARSAY_SEEDS?"),
                new ConfigSource(List.of(), ON, Map.of("HEARSAY_SEED", "gossip"))
                        .read()
                        .warnings());
    }

    @Test
    void an_empty_key_does_not_turn_encryption_off() {
        ConfigSource source = new ConfigSource(List.of(), ON, Map.of("HEARSAY_ENCRYPT", "\n"));
        assertEquals(
                "invalid value for HEARSAY_ENCRYPT: it is empty: give it a value, or remove it",
                assertThrows(ConfigException.class, source::read).getMessage());
    }
}
