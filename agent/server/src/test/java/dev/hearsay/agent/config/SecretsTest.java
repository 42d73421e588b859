package dev.hearsay.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A secret that is present is used, or stops the start. In the tables, a semicolon ends a line, and @ is the test's folder. */
class SecretsTest {
    private static final String OLD = GossipKey.of(new byte[16]).toBase64();
    private static final String NEW = GossipKey.of(new byte[24]).toBase64();
    private static final String TOKEN = "a-token-of-this-test";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeFiles() throws IOException {
        write("token", TOKEN);
        write("access", "deploy admin " + TOKEN);
        write("new.json", "[\"NEW\"]");
        write("saved/hearsay.keys", "{\"version\": 1, \"keys\": [\"NEW\"], \"used\": []}");
        write("consul/serf/local.keyring", "[\"NEW\"]");
        write("rotating/serf/local.keyring", "[\"NEW\", \"OLD\"]");
        write("damaged/serf/local.keyring", "[");
        write("migrated/serf/local.keyring", "[\"OLD\"]");
        write("migrated/hearsay.snapshot", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            log_level: info                                            | NEW
            encrypt_key: NEW                                           | NEW
            encrypt_key: NEW                                           | none
            encrypt_key: none; keyring_file: @/new.json                |
            data_dir: @/saved                                          | NEW
            data_dir: @/consul; encrypt: NEW                           |
            data_dir: @/consul; keyring_file: @/consul/serf/local.keyring |
            data_dir: @/migrated; encrypt: NEW                         |
            """)
    void aKeyIsUsed(String yaml, @Nullable String variable) throws Exception {
        assertEquals(
                Keyring.of(GossipKey.parse(NEW)),
                source(yaml, variable).read().wire().keyring());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            log_level: info                       | ''  | HEARSAY_ENCRYPT: it is empty
            log_level: info                       | None | as a template prints a missing secret
            encrypt_key: None                     |     | as a template prints a missing secret
            encrypt_key: OLD                      | NEW | has another key than HEARSAY_ENCRYPT
            encrypt_key: none                     | NEW | a key is set by HEARSAY_ENCRYPT
            encrypt_key: none; data_dir: @/saved  |     | hearsay.keys has saved keys
            encrypt: none; data_dir: @/consul     |     | local.keyring has Consul's current keys
            keyring_file: @/new.json              | OLD | exclude each other
            data_dir: @/saved                     |     | hearsay.keys has saved keys
            rotated_keys_file: @/saved/hearsay.keys |   | hearsay.keys has saved keys
            data_dir: @/consul                    |     | local.keyring has Consul's current keys
            data_dir: @/consul; encrypt: OLD      |     | local.keyring has Consul's current keys
            data_dir: @/rotating; encrypt: NEW    |     | local.keyring has Consul's current keys
            data_dir: @/damaged; encrypt: NEW     |     | cannot read Consul's keys
            """)
    void aKeyThatWouldBeDroppedStopsTheStart(String yaml, @Nullable String variable, String message) {
        refuses(message, () -> source(yaml, variable).read());
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.MATCH_ANY,
            names = {
                "ENCRYPT|KEYRING_FILE|RPC_AUTH|.*TOKEN.*|HTTP_ACCESS_FILE",
                "TLS_(CERT|NAME|DENY_FILE)",
                "HTTPS_C.*"
            })
    void anEmptySecretStopsTheStart(Setting setting) {
        for (String empty : List.of("", "null", "''", "' '")) {
            refuses(setting.key() + ": it is empty", () -> read(setting.key() + ": " + empty));
        }
        refuses(setting.flag() + ": it is empty", new ConfigSource(List.of(), Map.of(setting, List.of("")))::read);
    }

    @Test
    void noneDoesNotOverrideTheKeyOfAFile() throws IOException {
        Path file = write("agent.yaml", "encrypt_key: NEW");
        refuses(
                "-encrypt is 'none', but a key is set",
                new ConfigSource(List.of(file.toString()), Map.of(Setting.ENCRYPT, List.of("none")))::read);
    }

    @Test
    void consulsEmptyKeyStopsTheStart() throws IOException {
        Path file = write("consul.hcl", "encrypt = \"\"");
        refuses(
                "line 1: invalid value for encrypt: it is empty",
                new ConfigSource(List.of(file.toString()), Map.of())::read);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            token_file: @/token                                        |
            token_file: @/token; http_access_file: @/access            |
            token_file: @/token; rpc_addr: 0.0.0.0; http_addr: 0.0.0.0 |
            rpc_auth: a; http_token_file: @/token                      |
            rpc_auth: a; http_access_file: @/access                    |
            rpc_auth: a; http_addr: off; rpc_addr: 0.0.0.0             |
            rpc_auth: None; http_addr: off; rpc_addr: 0.0.0.0          | as a template prints a missing secret
            rpc_addr: 0.0.0.0                                          | needs a token: set -token-file or rpc_auth
            rpc_auth: a; http_addr: 0.0.0.0                            | needs a token: set -token-file
            rpc_auth: a                                                | Or set http_addr to off
            rpc_auth: a; http_addr: off; consul_addr: 127.0.0.1        | Or set consul_addr to off
            http_token_file: @/token                                   | would lock out commands
            http_token_file: @/token; http_addr: off                   | would lock out commands
            http_token: 0123456789abcdef                               | would lock out commands
            http_access_file: @/access                                 | would lock out commands
            token_file: @/token; http_token_file: @/token              | exclude each other
            """)
    void tokensMustCoverBothInterfaces(String yaml, @Nullable String message) throws Exception {
        if (message == null) {
            assertEquals(List.of(), read(yaml).warnings());
        } else {
            refuses(message, () -> read(yaml));
        }
    }

    /** The operator's file sorts before the package's, and then after it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            log_level: info                           | the-token-of-the-package
            http_access_file: @/access                | the-token-of-the-package
            token_file: @/etc/token                   | the-token-of-the-package
            token_file: @/token                       | a-token-of-this-test
            rpc_auth: a; http_token_file: @/token     | a-token-of-this-test
            rpc_auth: a; http_token: 0123456789abcdef | 0123456789abcdef
            rpc_auth: a; http_addr: off               | ''
            """)
    void theOperatorsTokenReplacesThePackages(String yaml, String token) throws Exception {
        for (String name : List.of("etc/0.yaml", "etc/agent.yaml")) {
            Path file = write(name, yaml.replace("; ", "\n"));
            AgentSettings settings = readPackage(Map.of());
            assertEquals(token, settings.text(Setting.HTTP_TOKEN));
            assertEquals(List.of(), settings.warnings());
            Files.delete(file);
        }
    }

    @Test
    void aFlagReplacesThePackagesTokenToo() throws Exception {
        AgentSettings settings =
                readPackage(Map.of(Setting.RPC_AUTH, List.of("a"), Setting.HTTP_TOKEN, List.of(TOKEN)));
        assertEquals(TOKEN, settings.text(Setting.HTTP_TOKEN));
    }

    /** OLD is the package's key. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            log_level: info                     | OLD | 127.0.0.1
            data_dir: @/data                    | OLD | 127.0.0.1
            retry_join: [127.0.0.2]             | OLD | 127.0.0.1
            encrypt_key: NEW                    | NEW | 0.0.0.0
            keyring_file: @/new.json            | NEW | 0.0.0.0
            data_dir: @/saved; encrypt_key: NEW | NEW | 0.0.0.0
            encrypt_key: none                   |     | 0.0.0.0
            """)
    void thePackagesKeyServesOnlyAnAgentThatStaysOnLoopback(String yaml, @Nullable String key, String host)
            throws Exception {
        AgentSettings settings = readPackage(yaml);
        assertEquals(
                key == null ? null : Keyring.of(GossipKey.parse(filled(key))),
                settings.wire().keyring());
        assertEquals(host, settings.address(Setting.BIND).host());
        assertEquals("OLD".equals(key), settings.hasLocalKey());
        assertFalse(settings.hasLocalKey() && (settings.hasFixedKey() || settings.has(Setting.ROTATED_KEYS_FILE)));
        assertEquals(List.of(), settings.warnings());
    }

    @ParameterizedTest
    @CsvSource({
        "bind: 0.0.0.0, stays on loopback",
        "retry_join: [192.0.2.1], stays on loopback",
        "discover: prod, stays on loopback",
        "data_dir: @/saved, no key is configured"
    })
    void thePackagesKeyIsNotTheClusters(String yaml, String message) {
        refuses(message, () -> readPackage(yaml));
    }

    @ParameterizedTest
    @CsvSource({"''", "none", TOKEN})
    void aDamagedKeyOfThePackageStopsTheStart(String content) throws Exception {
        write("etc/default-gossip.key", content);
        refuses("cannot use the key in", () -> readPackage(Map.of()));
    }

    private AgentSettings readPackage(String yaml) throws IOException, ConfigException {
        write("etc/default-gossip.key", "OLD\n");
        write("etc/agent.yaml", yaml.replace("; ", "\n"));
        return readPackage(Map.of());
    }

    private AgentSettings readPackage(Map<Setting, List<String>> flags) throws IOException, ConfigException {
        write("etc/00-default-token.yaml", "token_file: " + write("etc/token", "the-token-of-the-package"));
        return new ConfigSource(List.of(folder.resolve("etc").toString()), flags).read();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            encrypt_key: NEW                          | true
            encrypt: NEW                              | true
            rpc_auth: a; http_addr: off               | true
            rpc_auth: a; http_token: 0123456789abcdef | true
            encrypt_key: none                         | false
            keyring_file: @/new.json                  | false
            token_file: @/token                       | false
            """)
    void aFileThatHoldsAKeyOrTokenIsKnown(String yaml, boolean holds) throws Exception {
        assertEquals(holds, read(yaml).filesWithSecrets().contains(folder.resolve("agent.yaml")));
    }

    @ParameterizedTest
    @CsvSource({"rpc_auth: b, b, false", "token_file: @/token, '', false", "log_level: info, a, true"})
    void aReloadReplacesRpcAuthButNeverOnlyRemovesIt(String yaml, String token, boolean needsRestart) throws Exception {
        AgentSettings next = read("http_addr: off; " + yaml);
        AgentSettings now = read("http_addr: off; rpc_auth: a").reloaded(next);
        assertEquals(token, now.text(Setting.RPC_AUTH));
        assertEquals(needsRestart ? List.of("rpc_auth") : List.of(), now.needingRestart(next));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            RETRY_JOIN    | 127.0.0.1                 | 127.0.0.1
            RETRY_JOIN    | exec=/bin/seeds           | exec=/bin/seeds
            RETRY_JOIN    | EXEC= seeds --key=hunter2 | EXEC=seeds (hidden)
            EVENT_HANDLER | ./page hunter2            | ./page (hidden)
            EVENT_HANDLER | user:a=./page -k=hunter2  | user:a=./page (hidden)
            EVENT_HANDLER | user=KEY=hunter2 ./page   | user=(hidden)
            EVENT_HANDLER | user=./page<<<hunter2     | user=(hidden)
            """)
    void thePrintedConfigurationHasNoArgumentsOfCommands(Setting setting, String value, String shown) throws Exception {
        List<EffectiveSetting> all =
                new ConfigSource(List.of(), Map.of(setting, List.of(value), Setting.ENCRYPT, List.of(NEW))).effective();
        assertTrue(all.contains(new EffectiveSetting(setting.key(), shown, setting.flag())), all::toString);
    }

    private static void refuses(String expected, Executable start) {
        String message =
                String.valueOf(assertThrows(ConfigException.class, start).getMessage());
        assertTrue(message.contains(expected), message);
        assertFalse(message.contains(OLD) || message.contains(NEW) || message.contains(TOKEN), message);
    }

    private AgentSettings read(String yaml) throws IOException, ConfigException {
        return source(yaml, null).read();
    }

    private ConfigSource source(String yaml, @Nullable String variable) throws IOException {
        Path file = write("agent.yaml", yaml.replace("; ", "\n") + "\n");
        return new ConfigSource(
                List.of(file.toString()),
                Map.of(),
                variable == null ? Map.of() : Map.of("HEARSAY_ENCRYPT", filled(variable)));
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, filled(text));
    }

    private String filled(String text) {
        return text.replace("OLD", OLD).replace("NEW", NEW).replace("@", folder.toString());
    }
}
