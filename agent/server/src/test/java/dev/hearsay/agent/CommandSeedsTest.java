package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.net.Await;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandSeedsTest {
    private final ClusterMember self =
            SimulatedClusters.of(1).start().cluster(0).self();

    @Test
    void addressesMayComeAsToolsPrintThem() throws Exception {
        assertEquals(
                List.of("127.0.0.1", "[::1]:1", "::1", "a.test", "b:2"),
                shell("printf '\\357\\273\\277127.0.0.1\\t[::1]:1\\r\\n\\n::1, a.test b:2'; echo note >&2")
                        .seeds(self));
        assertEquals(List.of(), shell("true").seeds(self));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            echo 127.0.0.1; echo denied >&2; exit 3 | exit code 3; the log has its output
            echo None                               | it must print only IP addresses
            printf 'ab\\377'                        | it printed bytes that are not UTF-8, or a NUL character
            printf 'ab\\000'                        | it printed bytes that are not UTF-8, or a NUL character
            yes 127.0.0.1                           | it printed more than 65536 bytes
            """)
    void aFailureIsNoAnswer(String script, String error) {
        String message =
                assertThrows(IOException.class, () -> shell(script).seeds(self)).getMessage();
        assertTrue(message.startsWith(error), message);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHungCommandIsKilledWithItsChild(boolean agentStops, @TempDir Path folder) throws Exception {
        Path file = Files.createFile(folder.resolve("pid"));
        CommandSeeds command = shell("sleep 600 & echo $! > '" + file + "'; wait");
        FutureTask<List<String>> call = new FutureTask<>(() -> command.seeds(self));
        Thread thread = DaemonThreads.start("seeds", call);
        Await.until("the child runs", () -> file.toFile().length() > 0);
        ProcessHandle child =
                ProcessHandle.of(Long.parseLong(Files.readString(file).strip())).orElseThrow();
        if (agentStops) {
            command.close();
        } else {
            thread.interrupt();
        }
        assertThrows(ExecutionException.class, call::get);
        // A zombie counts as alive, but has no command.
        Await.until("the child is gone", () -> child.info().command().isEmpty());
    }

    private static CommandSeeds shell(String script) {
        return new CommandSeeds(List.of("sh", "-c", script));
    }
}
