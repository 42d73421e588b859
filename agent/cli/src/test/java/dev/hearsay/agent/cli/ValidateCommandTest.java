package dev.hearsay.agent.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.net.TestCa;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code hearsay validate}, and {@code -print-config}, which starts nothing. */
class ValidateCommandTest {
    private static final String KEY = "T9jncgl9mbLus+baTTa7q7nPSUrXwbDi2dhbtqir37s=";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    @Test
    void aGoodFolderIsValidAndWhatIsOddIsSaid() throws IOException {
        write("a.yaml", "rejoin_after_leave: yes\n");
        assertEquals(0, run("validate", folder.toString()));
        assertEquals("Configuration is valid!\n", out.toString(StandardCharsets.UTF_8));
        assertEquals(
                "Warning: 'RejoinAfterLeave' enabled without snapshot file\n", err.toString(StandardCharsets.UTF_8));
        assertEquals(0, run("validate", "-quiet", folder.toString()));
        assertEquals("", out.toString(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({
        "'client_addr = \"127.0.0.1\"', true, true",
        "'server = false, leave_on_terminate = true', false, true",
        "'server = false, leave_on_terminate = false', false, true",
        "'node_name = \"a\"', false, false"
    })
    void consulsFilesGetNotesOnLeavingAndSystemd(String lines, boolean leave, boolean notify) throws IOException {
        write("consul.hcl", lines.replace(", ", "\n"));
        assertEquals(0, run("validate", folder.toString()));
        String said = err.toString(StandardCharsets.UTF_8);
        assertEquals(leave, said.contains("leave_on_terminate"), said);
        assertEquals(notify, said.contains("NotifyAccess=all"), said);
        assertEquals(0, run("validate", "-quiet", folder.toString()));
        assertEquals("", err.toString(StandardCharsets.UTF_8));
    }

    @Test
    void certificatesAreCheckedAsAtTheStartAndTokensAreDescribed() throws IOException {
        Path issued = new TestCa(folder).issue("a");
        String config = write("a.yaml", """
                node_name: a
                tls_cert: %1$s/tls.crt
                tls_key: %1$s/tls.key
                tls_ca: %1$s/ca.crt
                tls_peers: [a.test]
                tls_deny_file: %2$s
                http_access_file: %3$s
                rpc_auth: sesame
                tls: {defaults: {verify_incoming: true}}
                """.formatted(
                                issued, write("deny", "b.test"), write("access", "web read prefix=a,b/ " + KEY)))
                .toString();
        assertEquals(0, run("validate", config), () -> err.toString(StandardCharsets.UTF_8));
        assertTrue(out.toString(StandardCharsets.UTF_8).contains("keys that begin with 'a,b/'"));
        write("deny", "CN=b");
        assertEquals(1, run("validate", config));
        assertTrue(err.toString(StandardCharsets.UTF_8).contains("deny, line 1: the subject"));
        TestCa.trusting(issued, new TestCa(folder));
        assertEquals(1, run("validate", config));
        assertTrue(err.toString(StandardCharsets.UTF_8).contains("is not trusted by"));
    }

    @ParameterizedTest
    @CsvSource({"'', 20", "'datacenter: eu-west-1', 33", "'voters: [a]', 34"})
    void tagsFileThatIsTooLongIsNamedAndKept(String setting, int excess) throws IOException {
        String longestOf090 = "{\"note\":\"" + "x".repeat(497) + "\"}";
        Path tags = write("tags", longestOf090);
        Path config = write("a.yaml", "tags_file: " + tags + "\n" + setting);
        for (List<String> command : List.of(
                List.of("validate", config.toString()), List.of("agent", "-print-config", "-config-file=" + config))) {
            assertEquals(1, run(command.toArray(String[]::new)));
            String said = err.toString(StandardCharsets.UTF_8);
            assertTrue(said.contains(tags + ": the tags take 507 bytes") && said.contains("by " + excess + "."), said);
        }
        assertEquals(longestOf090, Files.readString(tags));
    }

    @Test
    void oversizedTagsAndServicesAreMistakes() throws IOException {
        String tags = "tags: {long: " + "x".repeat(600) + "}\n";
        String service = "service: {name: web, tags: [" + ("y".repeat(1000) + ",").repeat(70) + "z]}\n";
        assertEquals(1, run("validate", write("a.yaml", tags + service).toString()));
        String said = err.toString(StandardCharsets.UTF_8);
        assertTrue(said.contains("Error: the tags take 610 bytes"), said);
        assertTrue(said.contains("Error: service 'web' needs"), said);

        Path roomy = write("a.yaml", service + "state_max_value: 100000\n");
        assertEquals(0, run("validate", roomy.toString()));
    }

    @Test
    void whatIsWrongIsToldWithItsPlaceAndExitsWith1() throws IOException {
        Path good = write("a.yaml", "node_name: a\n");
        Path bad = write("b.json", "{\n\"protocol\": 9}");
        assertEquals(1, run("validate", good.toString(), bad.toString()));
        assertEquals(
                "Error: " + bad
                        + ", line 2: invalid value '9' for protocol: Protocol version must be in range: [2, 5]\n",
                err.toString(StandardCharsets.UTF_8));
        assertEquals(1, run("validate"));
        assertTrue(err.toString(StandardCharsets.UTF_8).startsWith("Error: a file or a folder must be given\n"));
    }

    @Test
    void allMistakesOfAllFilesAreNamedAtOnceEachWithItsPlaceAndWhatToWrite() throws IOException {
        Path a = write("a.yaml", """
                node-name: web-1
                mdns: {interfaces: [eth0], disable_ipv4: 1}
                start_join: {first: 10.0.0.1}
                protocol: "5"
                http_addr: 0.0.0.0:7474
                http_token: short
                log_level: loud
                encrypt_verify_incoming: 1
                """);
        Path b = write("b.json", """
                {
                  "tags_file": "tags.json",
                  "tags": {"role": "web"},
                  "retry_interval": 30,
                  "leave_on_terminate": "yes",
                }
                """);
        assertEquals(1, run("validate", folder.toString(), folder + "/none.json"));
        assertEquals(
                """
                A, line 1, key 'node-name': there is no such setting; is 'node_name' meant?
                A, line 2, key 'mdns.interfaces': there is no such setting; is 'mdns.interface' meant?
                A, line 2, key 'mdns.disable_ipv4': expected: true or false, without quotes
                A, line 3, key 'start_join': expected: list of texts, as ["one", "two"]
                A, line 4, key 'protocol': expected: number, without quotes, as 5
                A, line 8, key 'encrypt_verify_incoming': expected: true or false, without quotes
                A, line 6: invalid value for http_token: a token has 16 to 1024 characters, letters, digits and - . _ ~ + /, and perhaps = at its end
                A, line 7: invalid value 'loud' for log_level: must be trace, debug, info, warn or err
                B, line 4, key 'retry_interval': expected: time, in quotes, as "30s"
                B, line 5, key 'leave_on_terminate': expected: true or false, without quotes
                B, line 6, key 'leave_on_terminate': it is not well-formed JSON: Unexpected character ('}' (code 125)): was expecting double-quote to start field name; remove the trailing comma
                FOLDER/none.json: there is no such file
                Tags config not allowed while using tag files: tags (B, line 3) and tags_file (B, line 2) exclude each other
                """,
                err.toString(StandardCharsets.UTF_8)
                        .replace("Error: ", "")
                        .replace(a.toString(), "A")
                        .replace(b.toString(), "B")
                        .replace(folder.toString(), "FOLDER"));
    }

    @Test
    void eachSettingIsShownAsItIsUsedWithItsPlaceAndWithoutSecrets() throws IOException {
        Path file = write("agent.yaml", """
                node_name: web-1
                encrypt_key: %s
                rpc_auth: hunter2
                start_join: [10.0.0.1]
                tags: {dc: eu, role: db}
                retry_interval: 10ms
                enable_compression: on
                profile: wan
                http_token: hunter2-hunter2-hunter2
                """.formatted(KEY));
        assertEquals(
                0,
                run(
                        "agent",
                        "-config-file=" + file,
                        "-tag=role=web",
                        "-join=10.0.0.2",
                        "-bind=127.0.0.1",
                        "-disable-compression",
                        "-print-config"));
        String at = file + ", line ";
        shows("node_name", "web-1", at + 1);
        shows("bind", "127.0.0.1:7946", "-bind");
        shows("start_join", "10.0.0.1", at + 4);
        shows("start_join", "10.0.0.2", "-join");
        shows("tags.dc", "eu", at + 5);
        shows("tags.role", "web", "-tag");
        shows("retry_interval", "1s", at + 6);
        shows("enable_compression", "false", "-disable-compression");
        shows("state_rate", "1048576", at + 8);
        shows("log_level", "info", "default");
        shows("encrypt_key", "(hidden)", at + 2);
        shows("rpc_auth", "(hidden)", at + 3);
        String said = out.toString(StandardCharsets.UTF_8);
        assertFalse(said.contains(KEY) || said.contains("hunter2"), said);
    }

    private void shows(String... cells) {
        String said = out.toString(StandardCharsets.UTF_8);
        boolean there =
                said.lines().anyMatch(line -> List.of(line.split(" {2,}")).equals(Arrays.asList(cells)));
        assertTrue(there, () -> List.of(cells) + " is not in:\n" + said);
    }

    private int run(String... args) {
        out.reset();
        err.reset();
        return new Cli(
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8))
                .run(args);
    }

    private Path write(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content);
    }
}
