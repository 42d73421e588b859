package dev.hearsay.agent.config;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.dns.DnsOptions;
import dev.hearsay.agent.service.ConfiguredServices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Configuration folders that come from Consul. In the tables, ¶ is a line feed. */
class ConsulFilesTest {
    private static final String KEY = " encrypt_key = \"AAAAAAAAAAAAAAAAAAAAAA==\"";

    private static final Path CLIENT = Path.of("src/test/resources/consul-client");

    @TempDir
    private Path folder;

    @Test
    void aClientsFolderMeansWhatItMeansInConsul() throws Exception {
        AgentSettings settings = new ConfigSource(List.of(CLIENT.toString()), Map.of()).read();

        assertEquals("127.0.74.5:8301", address(settings, Setting.BIND));
        assertEquals("127.0.74.5:8500", address(settings, Setting.CONSUL_ADDR));
        assertEquals("127.0.74.5:8653", address(settings, Setting.DNS_ADDR));
        assertEquals(Path.of("/opt/consul/hearsay.snapshot"), settings.file(Setting.SNAPSHOT));
        assertEquals(Path.of("/opt/consul/hearsay.state"), settings.file(Setting.STATE_FILE));
        assertEquals(Map.of("rack", "a1"), settings.tags());
        assertTrue(settings.has(Setting.ENCRYPT));
        assertEquals(
                List.of("web", "admin"),
                List.copyOf(settings.services().services().keySet()));
        assertEquals(
                List.of("Warning: " + CLIENT.resolve("consul.hcl")
                        + ", line 16, key 'ports.grpc': it has no effect: Hearsay has no service mesh"),
                settings.warnings());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            prefer_namespace | true
            a_record_limit   | -1
            a_record_limit   | "3"
            a_record_limit   | 99999999999
            udp_answer_limit | -1
            udp_answer_limit | [1]
            only_passing     | "true"
            only_passing     | { a = 1 }
            """)
    void nothingInDnsConfigStopsAnAgent(String key, String value) throws Exception {
        AgentSettings settings = read("bind_addr = \"127.0.0.1\"¶dns_config {¶" + key + " = " + value + "¶}");

        assertEquals(new DnsOptions(false, 0, 0), settings.dnsOptions());
        String warnings = settings.warnings().toString();
        assertTrue(warnings.contains("key 'dns_config." + key + "': it has no effect"), warnings);
    }

    @Test
    void allFormatsAndEncodingsDefineTheSameServices() throws Exception {
        String hcl = Files.readString(CLIENT.resolve("web.hcl"));
        String json = """
                {"services": [
                  {"name": "web", "port": 8080, "tags": ["v1"], "meta": {"country": "NO"}, "checks": [
                    {"id": "alive", "ttl": "30s"},
                    {"id": "disk", "args": ["sh", "-c", "test -d ${HOME}"], "interval": "10s"}]},
                  {"name": "admin", "port": "100"}]}
                """;
        String yaml = """
                services:
                  - name: web
                    port: 8080
                    tags: [v1]
                    meta: {country: NO}
                    checks:
                      - {id: alive, ttl: 30s}
                      - {id: disk, args: [sh, -c, "test -d ${HOME}"], interval: 10s}
                  - {name: admin, port: 0100}
                """;
        ConfiguredServices expected = services("clean.json", json.getBytes(UTF_8));
        for (Map.Entry<String, String> file :
                Map.of("a.HCL", hcl, "a.json", json, "a.yml", yaml).entrySet()) {
            String windows = file.getValue().replace("\n", "\r\n");
            assertEquals(expected, services(file.getKey(), file.getValue().getBytes(UTF_8)));
            assertEquals(expected, services(file.getKey(), ((char) 0xfeff + windows).getBytes(UTF_8)));
            assertEquals(expected, services(file.getKey(), windows.getBytes(UTF_16)));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node_name = "a"                                   | CONSUL_ADDR | off
            data_dir = "d"                                    | CONSUL_ADDR | 127.0.0.1:8500
            server = false                                    | DNS_ADDR    | 127.0.0.1:8600
            ports { http = -1 }                               | CONSUL_ADDR | off
            ports { http = "8080" }                           | CONSUL_ADDR | 127.0.0.1:8080
            client_addr = "0.0.0.0"                           | DNS_ADDR    | 0.0.0.0:8600
            client_addr = "0.0.0.0"                           | CONSUL_ADDR | 127.0.0.1:8500
            client_addr = "0.0.0.0" http_token = "0123456789abcdef" rpc_auth = "a" | CONSUL_ADDR | 0.0.0.0:8500
            client_addr = "::1" addresses { dns = "127.0.0.2" } | DNS_ADDR  | 127.0.0.2:8600
            bind_addr = "[::]" ports { serf_lan = 8301 }      | BIND        | [::]:8301
            bind_addr = "127.0.0.2"                           | BIND        | 127.0.0.2:7946
            bind = "127.0.0.3:1" bind_addr = "127.0.0.2"      | BIND        | 127.0.0.3:1
            advertise_addr = "192.0.2.1"                      | ADVERTISE   | 192.0.2.1:0
            telemetry { statsd_address = "127.0.0.1:8125" }   | STATSD_ADDR | 127.0.0.1:8125
            """)
    void hostsAndPortsMakeAddresses(String hcl, Setting setting, String address) throws Exception {
        assertEquals(address, address(read(hcl + KEY), setting));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anInterfaceInATemplateIsLookedUp() throws Exception {
        assertEquals("127.0.0.1:7946", address(read("bind_addr = \"{{ GetInterfaceIP \\\"lo\\\" }}\""), Setting.BIND));
    }

    @Test
    void hostAndPortMayBeInDifferentFilesAndRepeatedBlocksAddUp() throws Exception {
        Files.writeString(folder.resolve("z.json"), "{\"ports\": {\"serf_lan\": 9}, \"tags\": {\"c\": \"3\"}}");
        AgentSettings settings = read("bind_addr = \"127.0.0.2\" node_meta { a = \"1\" } node_meta { b = \"2\" }");
        assertEquals("127.0.0.2:9", address(settings, Setting.BIND));
        assertEquals(Map.of("a", "1", "b", "2", "c", "3"), settings.tags());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ¶acl {¶enabled = true }                  | line 2, key 'acl': it is not supported: Hearsay has no ACLs
            verify_incoming = true                   | line 1) asks for TLS between agents
            ports { https = 8501 }                   | line 1) needs cert_file
            watches = [{ type = "key" }]             | key 'watches': it is not supported
            retry_join = ["provider=aws secret=s3"]  | line 1): cloud auto-join
            bind_adr = "a"                           | is 'bind_addr' meant?
            ports {¶htttp = 1 }                      | line 2, key 'ports.htttp': there is no such setting; is 'ports.http' meant?
            ports = 1                                | key 'ports': expected: an object
            ports { dns = 70000 }                    | invalid value '70000' for ports.dns
            bind_addr = "{{ GetPublicIP }}"          | for bind_addr: write an address
            client_addr = "127.0.0.1 127.0.0.2"      | write one IP address
            client_addr = "192.0.2.1"                | needs a token
            encrypt = "s3"                           | line 1: invalid value for encrypt
            service {¶name = "a"¶check { ttl = "1s" }¶check {¶tll = "1s" } } | line 5, key 'service.checks[1].tll'
            ¶service {¶name = "a"                    | a.hcl, line 2: it is not well-formed HCL
            """)
    void whatCannotWorkIsRefusedByName(String hcl, String expected) {
        String said =
                assertThrows(ConfigException.class, () -> read(hcl)).mistakes().toString();
        assertTrue(said.contains(expected), said);
        assertFalse(said.contains("s3"), said);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bootstrap = true                         | key 'bootstrap': 'true' counts as Consul's setting
            server = true                            | key 'server': it has no effect
            telemetry { disable_hostname = true }    | key 'telemetry.disable_hostname': it has no effect
            client_addr = "0.0.0.0"                  | listens on 127.0.0.1 only
            bind = "127.0.0.3" bind_addr = "::1"     | overrides bind_addr
            server = false retry_join = ["a:8301"]   | has port 8301
            service {¶name = "a"¶token = "t" }       | line 3, key 'service.token': it has no effect
            """)
    void whatHasNoEffectCostsAWarning(String hcl, String expected) throws Exception {
        List<String> warnings = read(hcl + KEY).warnings();
        assertTrue(warnings.size() == 1 && warnings.get(0).contains(expected), warnings::toString);
    }

    @ParameterizedTest
    @CsvSource({"no", "false", "0"})
    void booleanBootstrapWarnsOfThePortsThatItOpens(String value) throws Exception {
        Path file = Files.writeString(folder.resolve("a.yaml"), "bootstrap: " + value);
        AgentSettings settings = new ConfigSource(List.of(file.toString()), Map.of()).read();
        assertTrue(settings.has(Setting.CONSUL_ADDR) && settings.has(Setting.DNS_ADDR));
        String said = settings.warnings().toString();
        assertTrue(said.contains("turns on Consul's API and DNS"), said);
    }

    @Test
    void noFileIsSkippedInSilenceButLeftoversAndThoseThatSettingsName() throws Exception {
        for (String name :
                List.of("web.conf", "web.hcl~", ".web.hcl.swp", "#web.hcl#", ".#web.hcl", "._a.json", "token")) {
            Files.writeString(folder.resolve(name), "0123456789abcdef");
        }
        Files.createDirectory(folder.resolve("more"));
        Files.createDirectory(folder.resolve("..data"));
        assertEquals(
                List.of(
                        "Warning: " + folder.resolve("more") + " is not read: it is a directory",
                        "Warning: " + folder.resolve("web.conf")
                                + " is not read: its name does not end in .json, .hcl, .yaml or .yml"),
                read("token_file = \"" + folder.resolve("token").toString().replace('\\', '/') + "\"")
                        .warnings());
    }

    private AgentSettings read(String hcl) throws IOException, ConfigException {
        Files.writeString(folder.resolve("a.hcl"), hcl.replace("¶", "\n"));
        return new ConfigSource(List.of(folder.toString()), Map.of()).read();
    }

    private ConfiguredServices services(String name, byte[] content) throws IOException, ConfigException {
        Path file = Files.write(folder.resolve(name), content);
        return new ConfigSource(List.of(file.toString()), Map.of()).services(warning -> {});
    }

    private static String address(AgentSettings settings, Setting setting) {
        return settings.has(setting) ? settings.address(setting).toString() : "off";
    }
}
