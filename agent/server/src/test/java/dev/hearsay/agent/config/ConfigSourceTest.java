package dev.hearsay.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.handler.HandlerSpec;
import dev.hearsay.agent.log.LogLevel;
import dev.hearsay.core.SerfConfig;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What comes of files and flags. */
class ConfigSourceTest {
    private static final String KEY = "T9jncgl9mbLus+baTTa7q7nPSUrXwbDi2dhbtqir37s=";

    /** Every key that Serf has, but for those that exclude others. */
    private static final String ALL = """
            {
              "node_name": "web-1", "role": "web", "disable_coordinates": true, "tags": {"dc": "eu"},
              "bind": "127.0.0.1:7000", "advertise": "10.0.0.1", "encrypt_key": "%s",
              "log_level": "DEBUG", "rpc_addr": "127.0.0.1:7001", "rpc_auth": "secret", "protocol": 4,
              "http_addr": "off",
              "replay_on_join": true, "query_response_size_limit": 2048, "query_size_limit": 3072,
              "user_event_size_limit": 4096, "start_join": ["10.0.0.2", "10.0.0.3:7947"],
              "event_handlers": ["a.sh", "user:deploy=b.sh"], "profile": "wan", "snapshot_path": "members.snap",
              "leave_on_terminate": true, "skip_leave_on_interrupt": true, "discover": "prod",
              "mdns": {"interface": "lo", "disable_ipv4": false, "disable_ipv6": true}, "interface": "lo",
              "reconnect_interval": "10s", "reconnect_timeout": "48h", "tombstone_timeout": "12h",
              "disable_name_resolution": true, "enable_syslog": true, "syslog_facility": "daemon",
              "retry_join": ["10.0.0.4"], "retry_max_attempts": 3, "retry_interval": "1m30s",
              "rejoin_after_leave": true, "enable_compression": true, "statsite_addr": "10.0.0.5:8125",
              "statsd_addr": "10.0.0.6:8125", "broadcast_timeout": "7s", "validate_node_names": true,
              "MsgpackUseNewTimeFormat": true
            }
            """.formatted(KEY);

    @TempDir
    Path folder;

    @Test
    void aFileOfSerfWithEveryKeyLoadsIfHttpIsOff() throws Exception {
        AgentSettings read = read(write("all.json", ALL));
        assertEquals("web-1", read.text(Setting.NODE));
        assertEquals(Map.of("dc", "eu", "role", "web"), read.tags());
        assertEquals(new HostPort("127.0.0.1", 7000), read.address(Setting.BIND));
        assertEquals("10.0.0.1", read.address(Setting.ADVERTISE).host());
        assertEquals(new SerfConfig(4096, 3072, 2048, false), read.serf());
        assertEquals(KEY, read.wire().keyring().primary().toBase64());
        assertTrue(read.wire().compress() && read.on(Setting.VALIDATE_NODE_NAMES));
        assertEquals(4, read.number(Setting.PROTOCOL));
        assertEquals(Duration.ofSeconds(5).toNanos(), read.config().protocolPeriodNanos(), "the WAN preset");
        assertEquals(Duration.ofSeconds(10).toNanos(), read.config().reconnectIntervalNanos());
        assertEquals(Duration.ofDays(2).toNanos(), read.config().reapFailedAfterNanos());
        assertEquals(Duration.ofHours(12).toNanos(), read.config().reapLeftAfterNanos());
        assertEquals(Duration.ofSeconds(7).toNanos(), read.config().leaveTimeoutNanos());
        assertEquals(Path.of("members.snap"), read.file(Setting.SNAPSHOT));
        assertFalse(read.has(Setting.TAGS_FILE) || read.has(Setting.KEYRING_FILE));
        assertEquals("secret", read.text(Setting.RPC_AUTH));
        assertEquals(7001, read.address(Setting.RPC_ADDR).port());
        assertEquals(List.of("10.0.0.2", "10.0.0.3:7947"), read.list(Setting.JOIN));
        assertEquals(List.of("10.0.0.4"), read.list(Setting.RETRY_JOIN));
        assertEquals(Duration.ofSeconds(90), read.time(Setting.RETRY_INTERVAL));
        assertEquals(3, read.number(Setting.RETRY_MAX));
        assertEquals(
                List.of(HandlerSpec.parse("a.sh"), HandlerSpec.parse("user:deploy=b.sh")),
                read.list(Setting.EVENT_HANDLER));
        for (Setting on : List.of(
                Setting.REPLAY,
                Setting.REJOIN,
                Setting.LEAVE_ON_TERMINATE,
                Setting.SKIP_LEAVE_ON_INTERRUPT,
                Setting.DISABLE_NAME_RESOLUTION,
                Setting.SYSLOG,
                Setting.MDNS_DISABLE_IPV6)) {
            assertTrue(read.on(on), on.key());
        }
        assertFalse(read.on(Setting.MDNS_DISABLE_IPV4) || read.on(Setting.STOP_WITH_PARENT));
        assertEquals(Duration.ofMinutes(1), read.time(Setting.RESTART_TIME));
        assertEquals(LogLevel.DEBUG, read.value(Setting.LOG_LEVEL, LogLevel.class));
        assertEquals("DAEMON", read.text(Setting.SYSLOG_FACILITY));
        assertEquals("prod", read.text(Setting.DISCOVER));
        assertEquals("lo", read.text(Setting.MDNS_IFACE));
        assertEquals(new HostPort("10.0.0.6", 8125), read.address(Setting.STATSD_ADDR));
        assertEquals(new HostPort("10.0.0.5", 8125), read.address(Setting.STATSITE_ADDR));
    }

    @Test
    void probesAndADrainAreOffUnlessSomebodyWantsThemAndZeroIsADrainOfNothing() throws Exception {
        AgentSettings silent = read(write("a.json", "{}"));
        assertFalse(silent.has(Setting.PROBE_ADDR));
        assertEquals(Duration.ZERO, silent.time(Setting.DRAIN));
        Path some = write("b.json", "{\"probe_addr\": \"127.0.0.1\", \"drain\": \"1m30s\"}");
        assertEquals(7475, read(some).address(Setting.PROBE_ADDR).port());
        assertEquals(Duration.ofSeconds(90), read(some).time(Setting.DRAIN));
        Path none = write("c.json", "{\"probe_addr\": \"off\", \"drain\": \"0s\"}");
        AgentSettings off = new ConfigSource(List.of(some.toString(), none.toString()), Map.of()).read();
        assertFalse(off.has(Setting.PROBE_ADDR));
        assertEquals(Duration.ZERO, off.time(Setting.DRAIN));
    }

    @Test
    void theSameInYamlIsTheSame() throws Exception {
        // JSON is YAML, nearly; this is what people write.
        Path yaml = write("agent.yaml", """
                # A comment.
                node_name: web-1
                tags: {dc: eu, rack: "7"}
                start_join:
                  - 10.0.0.2
                mdns:
                  disable_ipv6: true
                discover: prod
                encrypt_key: none
                retry_interval: 1m
                user_event_size_limit: 1024
                leave_on_terminate: true
                """);
        AgentSettings read = read(yaml);
        assertEquals("web-1", read.text(Setting.NODE));
        assertEquals(Map.of("dc", "eu", "rack", "7"), read.tags());
        assertEquals(List.of("10.0.0.2"), read.list(Setting.JOIN));
        assertEquals("prod", read.text(Setting.DISCOVER));
        assertTrue(read.on(Setting.MDNS_DISABLE_IPV6) && !read.on(Setting.MDNS_DISABLE_IPV4));
        assertEquals(Duration.ofMinutes(1), read.time(Setting.RETRY_INTERVAL));
        assertEquals(1024, read.serf().userEventBytes());
        assertTrue(read.on(Setting.LEAVE_ON_TERMINATE));
        assertEquals(
                read(write("all.json", ALL)).tags(), read(write("all.yml", ALL)).tags());
        assertEquals("", read(write("comments.yaml", "# nothing\n")).text(Setting.NODE));
    }

    @ParameterizedTest
    @CsvSource({"yes,true", "Yes,true", "on,true", "ON,true", "TRUE,true", "no,false", "Off,false", "false,false"})
    void everySwitchOfAYamlFileHasAllWordsOfYaml(String word, boolean on) throws Exception {
        for (Setting setting : Setting.values()) {
            if (setting.kind() == Kind.SWITCH && !setting.key().isEmpty()) {
                String[] names = setting.key().split("\\.", 2);
                String line = names.length == 1 ? names[0] : names[0] + ":\n  " + names[1];
                RawValue given = ConfigFile.read(
                                write("a.yaml", line + ": " + word + "\n"),
                                new Mistakes(),
                                new ConsulAddresses(new Mistakes()))
                        .iterator()
                        .next();
                assertEquals(on, given.on(), setting.key());
            }
        }
    }

    @Test
    void whoeverWritesYesKeepsOutThoseWithoutAKey() throws Exception {
        Path file = write("a.yaml", "encrypt_verify_incoming: yes\nencrypt_verify_outgoing: on\n");
        assertTrue(read(file).wire().verifyIncoming());
        assertTrue(read(file).wire().verifyOutgoing());
    }

    @ParameterizedTest
    @CsvSource({"+16", "016", "0x1_0", "0b10000", "!!int '16'"})
    void allSpellingsOfANumberInYamlMeanTheSame(String number) throws Exception {
        assertEquals(16, read(write("a.yaml", "retry_max_attempts: " + number)).number(Setting.RETRY_MAX));
    }

    @ParameterizedTest
    @CsvSource({"JSON,a.json", "YAML,a.yaml"})
    void endlessNestingIsAMistake(String format, String name) throws Exception {
        Path file = write(name, "{\"server\": " + "[".repeat(100_000));
        String message = assertThrows(ConfigException.class, () -> read(file)).getMessage();
        assertTrue(message.contains("it is not well-formed " + format + ": Document nesting depth"), message);
    }

    @Test
    void yamlHasSeveralWaysToWriteANumberAndTextsThatLookLikeSwitches() throws Exception {
        AgentSettings read = read(write(
                "a.yaml",
                "user_event_size_limit: 1_024\nquery_size_limit: 0x400\nhttp_addr: off\ntags: {country: no}\n"));
        assertEquals(1024, read.serf().userEventBytes());
        assertEquals(1024, read.serf().queryBytes());
        assertFalse(read.has(Setting.HTTP_ADDR));
        assertEquals(Map.of("country", "no"), read.tags());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileThatNotepadOrPowerShellSavedIsReadAsAnyOther(String charset) throws Exception {
        byte[] yaml = "\uFEFFnode_name: Zoë\r\n".getBytes(Charset.forName(charset));
        byte[] json = "\uFEFF{\"node_name\": \"Zoë\"}\r\n".getBytes(Charset.forName(charset));
        assertEquals("Zoë", read(Files.write(folder.resolve("a.yaml"), yaml)).text(Setting.NODE));
        assertEquals("Zoë", read(Files.write(folder.resolve("a.json"), json)).text(Setting.NODE));
        Path token =
                Files.write(folder.resolve("token"), "\uFEFF0123456789abcdef\r\n".getBytes(Charset.forName(charset)));
        Map<Setting, List<String>> flags = Map.of(Setting.TOKEN_FILE, List.of(token.toString()));
        assertEquals(
                "0123456789abcdef", new ConfigSource(List.of(), flags).read().text(Setting.HTTP_TOKEN));
    }

    @Test
    void filesComeInOrderAndThenFlagsListsGrowAndTagsMerge() throws Exception {
        write("b.json", "{\"profile\": \"wan\", \"start_join\": [\"b\"], \"tags\": {\"x\": \"b\", \"y\": \"b\"}}");
        write("a.yml", "profile: local\nstart_join: [a]\ntags: {x: a}\nlog_level: warn\n");
        write("c.txt", "not for us");
        Files.createDirectory(folder.resolve("d.json"));
        Path last = write("last", "{\"start_join\": [\"last\"], \"leave_on_terminate\": true, \"node_name\": \"\"}");
        Map<Setting, List<String>> flags = new EnumMap<>(Setting.class);
        flags.put(Setting.JOIN, List.of("f,g"));
        flags.put(Setting.ENCRYPT, List.of("none"));
        flags.put(Setting.TAGS, List.of("y=flag", "z=flag"));
        flags.put(Setting.NODE, List.of("first", "flag"));
        AgentSettings read = new ConfigSource(List.of(folder.toString(), last.toString()), flags).read();
        // The directory's files by name, and the last one, which is in it under no name that counts.
        assertEquals(List.of("a", "b", "last", "f", "g"), read.list(Setting.JOIN));
        assertEquals(Map.of("x", "b", "y", "flag", "z", "flag"), read.tags());
        assertEquals("wan", read.text(Setting.PROFILE));
        assertEquals("flag", read.text(Setting.NODE));
        assertEquals(LogLevel.WARN, read.value(Setting.LOG_LEVEL, LogLevel.class));
        assertTrue(read.on(Setting.LEAVE_ON_TERMINATE));
    }

    @Test
    void aLaterFileSwitchesOffWhatAnEarlierOneSwitchedOn() throws Exception {
        Path on = write("on.json", "{\"leave_on_terminate\": true, \"enable_compression\": true}");
        Path off = write("off.json", "{\"leave_on_terminate\": false}");
        assertFalse(read(on, off).on(Setting.LEAVE_ON_TERMINATE));
        AgentSettings flagged =
                new ConfigSource(List.of(on.toString()), Map.of(Setting.DISABLE_COMPRESSION, List.of("true"))).read();
        assertFalse(flagged.wire().compress());
    }

    @Test
    void whatIsEmptyOrZeroSaysNothingAsInSerf() throws Exception {
        AgentSettings read = read(write(
                "empty.json",
                "{\"node_name\": \"\", \"bind\": \"\", \"protocol\": 0, \"query_size_limit\": 0, \"retry_interval\": \"\","
                        + " \"reconnect_interval\": \"0s\", \"tags\": {}, \"tags_file\": null, \"start_join\": []}"));
        assertEquals(values(new ConfigSource(List.of(), Map.of()).read()), values(read), "as if there were no file");
        assertEquals(new HostPort("127.0.0.1", 7946), read.address(Setting.BIND));
        assertEquals(0, guards(write("guards.json", "{\"guards\": 0}")), "Serf does not know guards: 0 is 0");
    }

    private static Map<Setting, Object> values(AgentSettings settings) {
        Map<Setting, Object> values = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.values()) {
            if (settings.has(setting)) {
                values.put(setting, settings.value(setting, Object.class));
            }
        }
        return values;
    }

    private static int guards(Path file) throws ConfigException {
        return read(file).config().guards();
    }

    @Test
    void whatIsTooLowIsRaisedWithSerfsWords() throws Exception {
        AgentSettings read = read(
                write(
                        "low.json",
                        "{\"retry_interval\": \"10ms\", \"broadcast_timeout\": \"1ms\", \"rejoin_after_leave\": true, \"role\": \"x\"}"));
        assertEquals(Duration.ofSeconds(1), read.time(Setting.RETRY_INTERVAL));
        assertEquals(
                List.of(
                        "Warning: 'RetryInterval' is too low. Setting to 1s",
                        "Warning: 'BroadcastTimeout' is too low. Setting to 1s",
                        "Deprecation warning: 'Role' has been replaced with 'Tags'",
                        "Warning: 'RejoinAfterLeave' enabled without snapshot file"),
                read.warnings());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "x.json|{\"bogus\": 1}|line 1, key 'bogus': there is no such setting",
                "x.json|{~// an agent~}|JSON has no comments: leave them out, or write YAML",
                "x.json|{\"bind\": '1.2.3.4'}|write straight double quotes",
                "x.json|{\"leave_on_terminate\": True}|true, false and null are lower case",
                "x.json|{\"node_name\": \"a~}|a text ends on its line, with a double quote",
                "x.json|{\"bimd\": \"a\"}|line 1, key 'bimd': there is no such setting; is 'bind' meant?",
                "x.yaml|retry-max: 5~|line 1, key 'retry-max': there is no such setting; is 'retry_max_attempts' meant?",
                "x.yaml|bind:\u00a0a~|line 1: the file must hold an object, key: value, with a space after the colon",
                "x.json|{\"bind\": }|line 1, key 'bind': it is not well-formed JSON: Unexpected character",
                "x.json|{\"node_name\": \"a\",~\"protocol\": \"5\"}|line 2, key 'protocol': expected: number",
                "x.json|{~~\"retry_max_attempts\": 1.5}|line 3, key 'retry_max_attempts': expected: number",
                "x.json|{\"start_join\": \"a\"}|line 1, key 'start_join': expected: list of texts",
                "x.json|{\"start_join\": [~1]}|line 2, key 'start_join': expected in it: text, in quotes",
                "x.json|{\"tags\": {\"a\":~5}}|line 2, key 'tags': expected in it: text, in quotes",
                "x.json|{\"leave_on_terminate\": \"yes\"}|line 1, key 'leave_on_terminate': expected: true or false",
                "x.json|{~\"retry_interval\": \"10\"}|line 2: invalid value '10' for retry_interval: write numbers",
                "x.json|{~\"retry_interval\": 10}|line 2, key 'retry_interval': expected: time, in quotes, as \"30s\"",
                "x.json|{\"retry_interval\": \"-5s\"}|line 1: invalid value '-5s' for retry_interval",
                "x.json|{\"mdns\": {\"foo\": 1}}|line 1, key 'mdns.foo': there is no such setting",
                "x.json|{\"mdns\": 1}|line 1, key 'mdns': there is no such setting",
                "x.json|{\"bind\": \"1.2.3.4\"}~x|line 2, key 'bind': it is not well-formed JSON",
                "x.json|{\"bind\": \"1.2.3.4\"}~{}|line 2, key 'bind': there is more text after the end",
                "x.json|[]|line 1: the file must hold an object",
                "x.json|` `|line 1: the file must hold an object",
                "x.json|{\"bind\": \"1.2.3.4\",|line 1, key 'bind': it is not well-formed JSON: Unexpected end-of-input",
                "x.json|{\"rpc_addr\": \"[::1\"}|line 1: invalid value '[::1' for rpc_addr: an IPv6 address with",
                "x.json|{\"restart_time\": \"61m\"}|line 1: invalid value '61m' for restart_time: must be at most 1h",
                "x.json|{\"statsd_addr\": \"a\"}|line 1: invalid value 'a' for statsd_addr: write host:port",
                "x.json|{\"syslog_facility\": \"X\"}|line 1: invalid value 'X' for syslog_facility: must be a facility",
                "x.json|{\"event_handlers\": [\"a.sh\",\"x=b\"]}|invalid value 'x=b' for event_handlers: Invalid event script: Event 'x' invoking 'b'",
                "x.json|{\"user_event_size_limit\": 9217}|line 1: invalid value '9217' for user_event_size_limit",
                "x.json|{\"encrypt_key\": \"a\", \"keyring_file\": \"f\"}|line 1: invalid value for encrypt_key: ",
                "x.yaml|bind: [1~|line 1, key 'bind': expected: text, in quotes",
                "x.yaml|bind: \"a~|key 'bind': it is not well-formed YAML",
                "x.yaml|node_name: a~\tbind: b~|found character '\\t(TAB)' that cannot start any token",
                "x.yaml|# a~bind: \"a~log_level: info~|while scanning a quoted scalar that begins on line 2: found unexpected end",
                "x.yaml|tags:~  a: 1~|line 2, key 'tags': expected in it: text, in quotes",
                "x.yaml|bind: &x \"1.2.3.4\"~node_name: *x~|line 2, key 'node_name': an alias (*name) is not understood",
                "x.yaml|node_name: a~---~node_name: b~|there is more text after the end",
                "x.yaml|node_name: a~[b]: c~|line 2, key 'node_name': it is not well-formed YAML: expected a key",
                "x.yaml|node_name: a\u0001b~|line 1: it is not well-formed YAML: special characters are not allowed",
                "x.yaml|node_name: !!binary YQ==~|line 1, key 'node_name': expected: text",
                "x.yaml|leave_on_terminate: 'yes'~|line 1, key 'leave_on_terminate': expected: true or false",
                "x.yaml|protocol: 1:30~|line 1, key 'protocol': expected: number",
                "x.yaml|service:~  port: .inf~|line 2, key 'port': it is not well-formed YAML: Malformed numeric value",
                "x.json|{~\"tags\": {~\"a\": \"b\"|close marker for Object (start marker at line 2, column 9)",
                "x.yaml|- a~|line 1: the file must hold an object",
                "x.json|{\"protocol\": NaN}|line 1, key 'protocol': it is not well-formed JSON: Non-standard token 'NaN'",
            })
    void aBadFileIsNamedWithLineAndKey(String name, String content, String problem) throws Exception {
        Path file = write(name, content.replace('~', '\n'));
        ConfigException e = assertThrows(ConfigException.class, () -> read(file));
        assertTrue(e.getMessage().startsWith(file + (problem.startsWith("line") ? ", " : "")), e.getMessage());
        assertTrue(e.getMessage().contains(problem), e.getMessage());
        assertEquals(1, e.getMessage().lines().count(), e.getMessage());
        assertFalse(e.getMessage().contains("Feature"), e.getMessage());
    }

    @ParameterizedTest
    @CsvSource({"10m, 1h, true, PT10M", "0s, 1h, true, PT0S", "10m, 30s, true, PT30S", "10m, 30s, false, PT10M"})
    void nobodyWaitsForAnAgentForLongerThanDeletionsAreRemembered(
            String restart, String grace, boolean shares, Duration awaited) throws Exception {
        Path file = write("r.yaml", "restart_time: " + restart + "\nstate_grace: " + grace + "\nstate: " + shares);
        assertEquals(awaited, read(file).time(Setting.RESTART_TIME));
    }

    @Test
    void aSecretIsNotRepeatedEvenFromAFileThatCannotBeParsed() throws Exception {
        for (String content :
                List.of("{\"encrypt_key\": hunter2}", "{\"encrypt_key\": \"hunter2\"}", "{\"rpc_auth\": hunter2}")) {
            Path file = write("secret.json", content);
            ConfigException e = assertThrows(ConfigException.class, () -> read(file));
            assertFalse(e.getMessage().contains("hunter2"), e.getMessage());
        }
    }

    @Test
    void settingsThatExcludeEachOtherAreNamedWithTheirPlaces() throws Exception {
        Path file = write("key.json", "{\n\"encrypt_key\": \"" + KEY + "\"}");
        ConfigSource keys =
                new ConfigSource(List.of(file.toString()), Map.of(Setting.KEYRING_FILE, List.of("keys.json")));
        assertEquals(
                "Encryption key not allowed while using a keyring: encrypt_key (" + file
                        + ", line 2) and -keyring-file exclude each other; put the key into the file",
                assertThrows(ConfigException.class, keys::read).getMessage());
        ConfigSource tags = new ConfigSource(
                List.of(write("t.json", "{\"tags_file\": \"f\"}").toString()), Map.of(Setting.TAGS, List.of("a=b")));
        assertTrue(assertThrows(ConfigException.class, tags::read)
                .getMessage()
                .startsWith("Tags config not allowed while using tag files: -tag and tags_file ("));
    }

    @Test
    void aReloadTakesOverWhatTheTableSaysAndNothingElse() throws Exception {
        AgentSettings before = read(write("a.yaml", "log_level: debug\nguards: 5\nrole: web\ndrain: 5s\n"));
        AgentSettings now = before.reloaded(read(write("b.yaml", "guards: 7\nleave_on_terminate: yes\n")));
        assertEquals(5, now.number(Setting.GUARDS));
        assertEquals(LogLevel.INFO, now.value(Setting.LOG_LEVEL, LogLevel.class));
        assertEquals(Map.of(), now.tags());
        assertEquals(Duration.ZERO, now.time(Setting.DRAIN));
        assertTrue(now.on(Setting.LEAVE_ON_TERMINATE));
    }

    @ParameterizedTest
    @CsvSource({
        "0.0.0.0:7474, http_addr: off, 0123456789abcdef",
        "0.0.0.0:7474, http_addr: 127.0.0.1, 0123456789abcdef",
        "127.0.0.1:7474, http_addr: off, 0123456789abcdef",
        "127.0.0.1:7474, log_level: info, ''",
        "0.0.0.0:7474, http_token: fedcba9876543210, fedcba9876543210"
    })
    void aReloadNeverOpensHttpToOthers(String address, String reloaded, String token) throws Exception {
        AgentSettings before =
                read(write("a.yaml", "http_addr: '" + address + "'\nhttp_token: 0123456789abcdef\nrpc_auth: a\n"));
        AgentSettings now = before.reloaded(
                read(write("b.yaml", reloaded + (reloaded.contains("token") ? "\nrpc_auth: a\n" : "\n"))));
        assertEquals(token, now.text(Setting.HTTP_TOKEN));
    }

    @Test
    void consulsAddressBeyondLoopbackNeedsTheTokenAndKeepsItOnReload() throws Exception {
        String exposed = "http_addr: off\nconsul_addr: 0.0.0.0\n";
        String message = assertThrows(ConfigException.class, () -> read(write("a.yaml", exposed)))
                .getMessage();
        assertTrue(message.contains("needs a token"), message);
        AgentSettings before = read(write("b.yaml", exposed + "http_token: 0123456789abcdef\nrpc_auth: a\n"));
        AgentSettings now = before.reloaded(read(write("c.yaml", "consul_addr: 127.0.0.1\n")));
        assertEquals("0123456789abcdef", now.text(Setting.HTTP_TOKEN));
    }

    @Test
    void aPathThatIsNotThereIsNamed() {
        ConfigSource source =
                new ConfigSource(List.of(folder.resolve("none.json").toString()), Map.of());
        assertEquals(
                folder.resolve("none.json") + ": there is no such file",
                assertThrows(ConfigException.class, source::read).getMessage());
    }

    private Path write(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content);
    }

    private static AgentSettings read(Path... files) throws ConfigException {
        return new ConfigSource(List.of(files).stream().map(Path::toString).toList(), Map.of()).read();
    }
}
