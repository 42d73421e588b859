package dev.hearsay.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.core.Address;
import dev.hearsay.net.Await;
import dev.hearsay.net.snapshot.SnapshotContent;
import dev.hearsay.net.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The formats that 0.10.0 introduced keep their meaning. {@link StoredFormatsTest} has the marks of its state files. */
@Tag("slow")
@Tag("landing")
class StoredByRelease010Test {
    private static final String HOST = "127.94.88.1";

    private final Build build = Build.underTest();
    private Path files;

    @BeforeEach
    void copy(@TempDir Path scratch) throws IOException {
        files = StoredFiles.copy("0.10.0", scratch);
    }

    @Test
    void aBackupWithAHistoryRestoresWhatTheStateFileHad() throws Exception {
        assertEquals(Files.readAllLines(files.resolve("closed.txt")), imported("state.backup"));
    }

    /** Both members lack entries of the backup, so only the history tells them apart. */
    @Test
    void onlyTheClusterThatHasTakenABackupReplacesIt() throws Exception {
        Path backup = files.resolve("state.backup");
        try (Cluster stranger = StoredState.open("stranger", files.resolve("empty.db"));
                Cluster taker = StoredState.open("taker", files.resolve("closed.db"))) {
            String refusal = assertThrows(
                            IOException.class, () -> stranger.state().backup().exportTo(backup))
                    .getMessage();
            assertTrue(refusal.contains("overwriting()"), refusal);

            long before = Files.size(backup);
            taker.state().map("bulk", Codec.BYTES).clear().get(1, TimeUnit.MINUTES);
            taker.state().backup().exportTo(backup);
            assertTrue(Files.size(backup) < before, "the backup still has the cleared map");
        }
    }

    @Test
    void entriesThatWereSetAsideCanBeImported() throws Exception {
        assertEquals(
                List.of(
                        "map drafts 'd1' = 'draft ä1'",
                        "map drafts 'd2' = 'draft ä2'",
                        "map drafts 'd3' = 'draft ä3'",
                        "set zones has 'removed'"),
                imported("returned.db.set-aside-46806563595099349"));
    }

    /** As text, several of these keys look the same. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void consulsKeysKeepTheirBytes(boolean fromBackup) throws Exception {
        try (AgentRun agent =
                start("-state-file=" + (fromBackup ? "empty.db" : "consul.db"), "-consul-addr=" + HOST + ":8510")) {
            if (fromBackup) {
                assertExitCode(
                        0,
                        "state",
                        "import",
                        "-rpc-addr=" + agent.rpc(),
                        files.resolve("consul.backup").toString());
            }
            String folder = "http://" + HOST + ":8510/v1/kv/raw/";
            List<String> values = new ArrayList<>();
            for (String key : List.of("%FF", "%FE", "gr%F6%DFe", "gr%C3%B6%C3%9Fe", "%EF%BF%BD", "%ED%B3%BF")) {
                values.add(agent.get(folder + key + "?raw"));
            }
            assertEquals(List.of("byte FF", "byte FE", "Latin-1", "UTF-8", "U+FFFD", "a surrogate"), values);
            String deleted = assertThrows(IOException.class, () -> agent.get(folder + "%FD?raw"))
                    .getMessage();
            assertTrue(deleted.contains(" answers 404"), deleted);
        }
    }

    /** The cooldowns of {@code report} last for 52 years. The exit code 75 says that the last run still counts. */
    @Test
    void shedLocksTasksKeepTheirCooldowns() throws Exception {
        try (AgentRun agent = start("-state-file=shedlock.db", "-voters=reader")) {
            String rpc = "-rpc-addr=" + agent.rpc();
            assertExitCode(75, "lock", rpc, "-at-least=1s", "shedlock.shop:report", "--", "true");
            assertExitCode(75, "lock", rpc, "-at-least=1s", "shedlock.:report", "--", "true");
            assertExitCode(0, "lock", rpc, "-at-least=1s", "shedlock.shop:hourly", "--", "true");
        }
    }

    @Test
    void aSnapshotKeepsTheAddressOfAFailedMember() throws Exception {
        assertEquals(
                Map.of("far", Optional.of(Address.ipv4(127, 94, 88, 12, 7946))),
                snapshot("failed.snap").failed());
    }

    /** Its member was always alone. Without the clock, the file would pass for a new one. */
    @Test
    void aSnapshotHasAClockWithoutMembers() throws Exception {
        assertEquals(new SnapshotContent(List.of(), Map.of(), false, 1, 0, 0, 0, false), snapshot("lone.snap"));
    }

    @Test
    void aScenarioWithAFloodRunsAndItsResultReplays() throws Exception {
        assertExitCode(0, "sim", "run", files.resolve("flood.yaml").toString());
        assertExitCode(0, "sim", "replay", files.resolve("result.json").toString(), "-until=3s");
    }

    private List<String> imported(String backup) throws Exception {
        try (Cluster cluster = StoredState.open("reader", files.resolve("empty.db"))) {
            cluster.state().backup().importFrom(files.resolve(backup)).get(1, TimeUnit.MINUTES);
            return StoredState.lines(cluster.state().snapshot());
        }
    }

    private SnapshotContent snapshot(String name) throws Exception {
        SnapshotFile file = SnapshotFile.open(files.resolve(name), true, Thread::new);
        file.close().get(20, TimeUnit.SECONDS);
        return file.remembered();
    }

    private AgentRun start(String... more) throws Exception {
        List<String> flags = new ArrayList<>(List.of(
                "-node=reader", "-bind=" + HOST, "-rpc-addr=" + HOST, "-http-addr=" + HOST, "-bootstrap=always"));
        flags.addAll(List.of(more));
        AgentRun agent = new AgentRun(build, files, HOST, "", flags);
        Await.until("the agent is ready", Duration.ofSeconds(90), () -> agent.get("/readyz") != null);
        return agent;
    }

    private void assertExitCode(int code, String... command) throws ReflectiveOperationException {
        Build.Answer answer = build.run(command);
        assertEquals(code, answer.code(), answer.text());
    }
}
