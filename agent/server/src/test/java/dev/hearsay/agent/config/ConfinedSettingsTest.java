package dev.hearsay.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An agent without a key or TLS stays on loopback, and a check of its files already says so. */
class ConfinedSettingsTest {
    private static final String KEY = "AAAAAAAAAAAAAAAAAAAAAA==";

    @TempDir
    private Path folder;

    private AgentSettings read(String yaml, String... keys) throws Exception {
        Path file = Files.writeString(folder.resolve("agent.yaml"), yaml);
        Map<Setting, List<String>> flags = keys.length == 0 ? Map.of() : Map.of(Setting.ENCRYPT, List.of(keys));
        return new ConfigSource(List.of(file.toString()), flags, Map.of()).read();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            bind: 0.0.0.0                    | bind address '0.0.0.0'
            bind_addr: 192.0.2.1             | bind address '192.0.2.1'
            advertise: a.invalid             | advertise address 'a.invalid'
            start_join: [192.0.2.1]          | seed '192.0.2.1'
            retry_join: [localhost, a.invalid] | seed 'a.invalid'
            retry_join: [exec=list secret]   | the command in retry_join
            discover: prod                   | discover
            """)
    void onlyAKeyOrTheOptOutAllowsWhatLeadsBeyondLoopback(String yaml, String refused) throws Exception {
        String message = assertThrows(ConfigException.class, () -> read(yaml)).getMessage();
        assertTrue(message.startsWith(refused) && message.contains("'encrypt' to 'none'"), message);
        assertFalse(message.contains("secret"), message);
        assertFalse(read(yaml, KEY).declinesKey());
        assertTrue(read(yaml, "none").declinesKey());
        assertThrows(ConfigException.class, () -> read(yaml, "None"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node_name: a              | 7946
            bind: ":7000"             | 7000
            ports: {serf_lan: 8301}   | 8301
            retry_join: [localhost]   | 7946
            """)
    void defaultHostFollowsTheKey(String yaml, int port) throws Exception {
        assertEquals("127.0.0.1:" + port, read(yaml).address(Setting.BIND).toString());
        assertEquals("0.0.0.0:" + port, read(yaml, KEY).address(Setting.BIND).toString());
        assertEquals("0.0.0.0:" + port, read(yaml, "none").address(Setting.BIND).toString());
    }

    @Test
    void optOutNeverRemovesAKey() throws Exception {
        assertThrows(ConfigException.class, () -> read("encrypt_key: " + KEY, "none"));
        assertThrows(ConfigException.class, () -> read("node_name: a", KEY, "none"));
        assertTrue(read("encrypt_key: none", KEY).has(Setting.ENCRYPT));
    }
}
