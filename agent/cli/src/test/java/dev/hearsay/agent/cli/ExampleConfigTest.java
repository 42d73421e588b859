package dev.hearsay.agent.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.agent.config.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The example of a configuration file: complete, and right when its lines are taken into use. */
class ExampleConfigTest {
    /** What an example cannot have on every machine: an interface, a file that exists, or another setting beside it. */
    private static final Set<Setting> OF_THE_MACHINE = Set.of(
            Setting.IFACE,
            Setting.MDNS_IFACE,
            Setting.KEYRING_FILE,
            Setting.TOKEN_FILE,
            Setting.HTTP_TOKEN_FILE,
            Setting.HTTP_ACCESS_FILE,
            Setting.HTTPS_CERT,
            Setting.HTTPS_KEY,
            Setting.HTTPS_CLIENT_CA,
            Setting.TLS_CERT,
            Setting.TLS_KEY,
            Setting.TLS_CA,
            Setting.TLS_PEERS,
            Setting.TLS_NAME,
            Setting.TLS_DENY_FILE,
            Setting.TLS_PASSWORD_FILE);

    /** These have no example, because somebody would use it. Their empty lines stop the start. */
    private static final Set<Setting> SECRETS = Set.of(Setting.ENCRYPT, Setting.RPC_AUTH, Setting.HTTP_TOKEN);

    @TempDir
    private Path dir;

    static List<Setting> settings() {
        return ExampleConfig.settings()
                .filter(setting -> !OF_THE_MACHINE.contains(setting) && !SECRETS.contains(setting))
                .toList();
    }

    @Test
    void eachSettingStandsThereOnceAndIsExplained() throws Exception {
        String text = new ExampleConfig(Map.of()).text();
        ExampleConfig.settings().forEach(setting -> {
            assertEquals(1, line(setting).matcher(text).results().count(), setting.key());
            assertFalse(ExampleConfig.text(setting).isBlank(), "nothing is said about " + setting.key());
            assertFalse(
                    ExampleConfig.text(setting).matches(".*(^| )-[a-z].*"),
                    "a flag is no key: " + ExampleConfig.text(setting));
        });
    }

    @Test
    void asItIsItChangesNothing() throws Exception {
        assertEquals(new ConfigSource(List.of(), Map.of()).effective(), read(new ExampleConfig(Map.of()).text()));
    }

    @ParameterizedTest
    @MethodSource("settings")
    void aLineInUseIsValid(Setting setting) throws Exception {
        String text = new ExampleConfig(Map.of()).text();
        String used = line(setting).matcher(text).replaceFirst("$1");
        used = setting.key().startsWith("mdns.") ? used.replaceFirst("(?m)^#mdns:", "mdns:") : used;
        assertFalse(used.equals(text), "there is a line to use");
        Path card = Files.writeString(dir.resolve("card.json"), "{\"name\": \"a\", \"url\": \"http://a.example\"}");
        String key = setting == Setting.ENCRYPT ? "" : "encrypt_key: AAAAAAAAAAAAAAAAAAAAAA==\n";
        read(used.replace("/etc/hearsay/agent-card.json", card.toString()) + key);
    }

    @Test
    void whatIsInForceStandsWithoutASign() throws Exception {
        String text = new ExampleConfig(Map.of("bind", "127.0.0.1", "state_file", "/var/lib/x")).text();
        assertTrue(text.contains("Default: :7946.\nbind: 127.0.0.1\n"), text);
        Path file = Files.writeString(dir.resolve("agent.yaml"), text);
        AgentSettings settings = new ConfigSource(List.of(file.toString()), Map.of()).read();
        assertEquals("127.0.0.1", settings.address(Setting.BIND).host());
        assertEquals(Path.of("/var/lib/x"), settings.file(Setting.STATE_FILE));
    }

    @Test
    void aKeyThatDoesNotExistIsRefused() {
        assertThrows(UsageException.class, () -> new ExampleConfig(Map.of("bnd", "127.0.0.1")));
    }

    /** The line of that setting, behind its sign; one of a group is indented. */
    private static Pattern line(Setting setting) {
        int dot = setting.key().indexOf('.');
        return Pattern.compile("(?m)^#(" + (dot < 0 ? "" : "  ") + setting.key().substring(dot + 1) + ":)");
    }

    private List<?> read(String text) throws IOException, ConfigException {
        Path file = Files.writeString(dir.resolve("agent.yaml"), text);
        return new ConfigSource(List.of(file.toString()), Map.of()).effective();
    }
}
