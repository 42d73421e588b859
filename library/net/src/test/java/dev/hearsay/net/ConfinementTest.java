package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Delegate;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.PoolReport;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.wire.WireConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfinementTest {
    private static final String KEY = "AAAAAAAAAAAAAAAAAAAAAA==";
    private static final SeedSource SOURCE = self -> {
        throw new AssertionError("a refused source was called");
    };

    private final Nodes nodes = new Nodes();

    @AfterEach
    void close() {
        nodes.close();
    }

    private static Hearsay.Builder member(String name) {
        return Hearsay.builder().name(name).bind(":0").config(Nodes.FAST);
    }

    private static void assertRefused(String what, Executable call) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.startsWith(what), message);
        assertTrue(message.contains("'hearsay keygen'") && message.contains("'encrypt' to 'none'"), message);
    }

    private static Arguments row(String what, UnaryOperator<Hearsay.Builder> setting) {
        return Arguments.of(what, setting);
    }

    static Stream<Arguments> beyondLoopback() {
        return Stream.of(
                row("bind address '0.0.0.0'", builder -> builder.bind("0.0.0.0", 0)),
                row("bind address '::'", builder -> builder.bind("[::]:0")),
                row("bind address 'host.invalid'", builder -> builder.bind("host.invalid")),
                row("advertise address '192.0.2.1'", builder -> builder.advertise("192.0.2.1")),
                row("seed '192.0.2.1'", builder -> builder.seeds("localhost,192.0.2.1")),
                row("seed 'localhost.invalid'", builder -> builder.seeds("localhost.invalid")),
                row("seed 'ready=up.invalid/localhost'", builder -> builder.seeds("ready=up.invalid/localhost")),
                row("seed source", builder -> builder.seedSource(SOURCE)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("beyondLoopback")
    void keylessMemberRefusesToStartAndWritesNoFile(
            String what, UnaryOperator<Hearsay.Builder> setting, @TempDir Path folder) {
        Path file = folder.resolve("state");
        assertRefused(what, () -> nodes.start(setting.apply(member("a")).stateStore(file)));
        assertRefused(what, () -> nodes.start(setting.apply(member("a")), Hearsay.Builder::open));
        assertRefused(what, () -> nodes.start(setting.apply(member("a")), each -> each.startMemberlist(new Quiet())));
        assertFalse(Files.exists(file));
    }

    @Test
    void keylessMemberRefusesLaterSeedsAndJoins() {
        Cluster serf = nodes.start(member("a"));
        Cluster bare = nodes.start(member("b"), each -> each.startMemberlist(new Quiet()));
        for (Cluster node : List.of(serf, bare)) {
            assertEquals("127.0.0.1", node.self().address().getAddress().getHostAddress());
            assertRefused("seed '192.0.2.1'", () -> node.join("192.0.2.1"));
            assertRefused("seed 'a.invalid'", () -> node.seeds(Seeds.of("a.invalid")));
        }
        assertRefused("seed source", () -> serf.pool().seeds(Seeds.of(), List.of(SOURCE)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "LOCALHOST", "127.0.0.1", "a/127.0.0.1", "ready=localhost/127.0.0.1"})
    void keylessMembersMeetOnLoopback(String host) throws Exception {
        Cluster first = nodes.start(member("a"));
        Cluster second = nodes.start(member("b").seeds(host + ":" + Nodes.port(first)));
        Nodes.awaitAlive(List.of(first, second), 2);
    }

    @Test
    void keylessMemberRefusesASnapshotWithAnotherMachineButNotWithItself(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("snapshot"), "alive: b 192.0.2.1:7946\n");
        assertRefused(
                "member 'b' at 192.0.2.1:7946", () -> nodes.start(member("a").snapshotFile(file, false)));
        assertTrue(Files.readString(file).contains("alive: b 192.0.2.1:7946\n"));
        nodes.start(member("b").snapshotFile(file, false));
    }

    @Test
    void keylessMemberDoesNotJoinAWiderClusterThroughALocalSeed() throws Exception {
        int port = Ports.free();
        Cluster open = nodes.start(
                member("open").encrypt("none").bind("127.0.0.1", port).advertise("192.0.2.1"));
        Cluster closed = nodes.start(member("closed"));
        JoinResult result = closed.join("localhost:" + port).get();
        assertEquals(0, result.contacted());
        assertTrue(result.failures().contains("stays on loopback"), result.failures());
        assertEquals(1, closed.members().size());
        open.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {KEY, "none", "none\n"})
    void keyOrOptOutOpensTheMember(String key) {
        nodes.start(member("a").encrypt(key).bind("0.0.0.0", 0).seedSource(self -> List.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"None", "NONE", "null", "nil", "undefined", "<no value>"})
    void whatTemplatesPrintForAMissingSecretIsRefused(String word) {
        assertThrows(IllegalArgumentException.class, () -> member("a").encrypt(word));
        assertThrows(IllegalArgumentException.class, () -> member("a").environment(Map.of("HEARSAY_ENCRYPT", word)));
    }

    @ParameterizedTest
    @CsvSource({
        "none, 0.0.0.0, true, true",
        "none, 127.0.0.1, true, false",
        KEY + ", 0.0.0.0, true, false",
        KEY + ", 0.0.0.0, false, true"
    })
    void doctorNotesAMemberThatIsOpenBeyondLoopback(String key, String host, boolean verifies, boolean noted)
            throws Exception {
        WireConfig wire = WireConfig.PLAIN.toBuilder().verifyIncoming(verifies).build();
        Cluster node =
                nodes.start(member("a").wire(wire).encrypt(key).bind(host, 0).advertise("127.0.0.1"));
        PoolReport report = node.conditions().examinePool().get();
        assertEquals(noted, report.notes().stream().anyMatch(note -> note.name().equals("open_to_network")));
        assertTrue(report.healthy(), report::toString);
    }

    @Test
    void optOutNeverRemovesAKey() {
        assertThrows(
                IllegalArgumentException.class, () -> member("a").encrypt(KEY).encrypt("none"));
        assertEquals(
                "true",
                nodes.start(member("a").encrypt("none").encrypt(KEY)).stats().get("encrypted"));
    }

    @Test
    void variableIsTrueOrFalse() {
        assertTrue(Confinement.isTrue(" TRUE\n"));
        assertFalse(Confinement.isTrue("false") || Confinement.isTrue("") || Confinement.isTrue(null));
        assertThrows(IllegalArgumentException.class, () -> Confinement.isTrue("yes"));
    }

    private static final class Quiet implements Delegate {}
}
