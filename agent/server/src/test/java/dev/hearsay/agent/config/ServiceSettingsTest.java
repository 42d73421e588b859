package dev.hearsay.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.service.ConfiguredServices;
import dev.hearsay.api.service.Check;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceSettingsTest {
    @TempDir
    private Path dir;

    private AgentSettings read(String yaml) throws IOException, ConfigException {
        Files.writeString(dir.resolve("a.yaml"), yaml);
        return new ConfigSource(List.of(dir.toString()), Map.of()).read();
    }

    private List<String> mistakes(String yaml) {
        return assertThrows(ConfigException.class, () -> read(yaml)).mistakes().stream()
                .map(line -> line.replace(dir.resolve("a.yaml") + ", ", ""))
                .toList();
    }

    @Test
    void definitionsAddUpOverKeysAndFiles() throws Exception {
        Files.writeString(
                dir.resolve("b.json"),
                "{\"Service\": {\"Name\": \"web\"},\r\n\"service\": {\"name\": \"db\"}}",
                StandardCharsets.UTF_16);
        ConfiguredServices read = read("""
                services:
                  - name: cache
                    tags:
                checks: [{name: alive, service_id: web, ttl: 1m}, {name: disk, ttl: 1m}]
                """).services();
        assertEquals(Set.of("web", "db", "cache"), read.services().keySet());
        assertEquals("alive", read.services().get("web").checks().get(0).id());
        assertEquals(
                List.of("disk"), read.memberChecks().stream().map(Check::id).toList());
    }

    @Test
    void eachWrongDefinitionIsNamedWithItsLine() {
        assertEquals(
                List.of(
                        "line 3, key 'services.port': service port is 70000: must be 0 to 65535",
                        "line 7, key 'services.checks[0].intervall': there is no such field; is 'interval' meant?",
                        "line 8, key 'services.check': it is given twice: remove one, or write a list",
                        "line 10, service 'd': the id 'd' is already used in line 9: give each its own id"),
                mistakes("""
                services:
                  - name: a
                    port: 70000
                  - name: b
                    checks:
                      - tcp: localhost:1
                        intervall: 1s
                  - {name: c, check: {ttl: 1s}, check: {ttl: 2s}}
                  - name: d
                  - name: d
                """));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            check: {id: c, ttl: 1s, service_id: web}   | no file defines a service
            check: {id: c, args: [a], interval: 1s}    | enable_local_script_checks
            {state: false, service: {name: a}}         | needs shared state
            {snapshot_path: a, services_file: a}       | another setting names that file
            services: [web]                            | expected an object
            services: [&a {name: a}, *a]               | an alias
            services: [{name: a                        | not well-formed
            """)
    void whatCannotWorkIsRefused(String yaml, String reason) {
        assertTrue(mistakes(yaml).get(0).contains(reason), mistakes(yaml)::toString);
    }

    @Test
    void theServicesFileLiesBesideOtherStateAndStaysThere() throws Exception {
        assertFalse(read("").has(Setting.SERVICES_FILE));
        String both = "snapshot_path: " + dir.resolve("snapshot") + "\nstate_file: " + dir.resolve("state");
        assertEquals(dir.resolve("snapshot.services"), read(both).file(Setting.SERVICES_FILE));
        assertEquals(Files.createFile(dir.resolve("state.services")), read(both).file(Setting.SERVICES_FILE));
    }
}
