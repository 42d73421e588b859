package dev.hearsay.agent.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RotatedKeysTest {
    private static final GossipKey OLD = GossipKey.parse("AAAAAAAAAAAAAAAAAAAAAA==");
    private static final GossipKey NEW = GossipKey.parse("AQEBAQEBAQEBAQEBAQEBAQ==");
    private static final GossipKey OTHER = GossipKey.parse("AgICAgICAgICAgICAgICAg==");

    @TempDir
    Path folder;

    @Test
    void fileOfVersionOneOverridesARotatedKeyButNoOther() throws IOException {
        Path file = Path.of("src/test/resources/rotated-keys-1.json");
        assertEquals(Keyring.of(NEW), new RotatedKeys(file, OLD).load());
        assertEquals(Keyring.of(OTHER), new RotatedKeys(file, OTHER).load());
    }

    @Test
    void keyThatWasInstalledButNeverUsedBecomesPrimaryWhenConfigured() throws IOException {
        Path file = folder.resolve("keys");
        Keyring both = Keyring.of(OLD).install(NEW);
        new RotatedKeys(file, OLD).save(both);
        assertEquals(both, new RotatedKeys(file, OLD).load());
        assertEquals(both.use(NEW), new RotatedKeys(file, NEW).load());
    }

    @Test
    void configurationMayLagSeveralRotationsBehind() throws IOException {
        Path file = folder.resolve("keys");
        RotatedKeys keys = new RotatedKeys(file, OLD);
        keys.save(Keyring.of(NEW));
        keys.save(Keyring.of(OTHER));
        assertEquals(Keyring.of(OTHER), new RotatedKeys(file, OLD).load());
        assertEquals(Keyring.of(OTHER), new RotatedKeys(file, NEW).load());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{\"version\": 2}", "{\"version\": 1, \"keys\": [\"AA"})
    void unusableFileIsRefused(String content) throws IOException {
        Path file = Files.writeString(folder.resolve("keys"), content);
        assertThrows(IOException.class, new RotatedKeys(file, OLD)::load);
    }
}
