package dev.hearsay.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.net.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * State files with counters' shares, and with two values that one process gave a register. The files never change.
 *
 * <p>Both members had counted 100 in each counter. One then added 3 to both. The other cleared both, restored one from a backup,
 * and added 1,000 to that one.
 */
class StoredSharesTest {
    private static final String REGISTER = "register siblings = 'one', 'two'";

    @TempDir
    Path scratch;

    @Test
    void aStoredClearRemovesOnlyWhatItHasSeen() throws Exception {
        Path files = StoredFiles.copy("0.8.0", scratch).resolve("shares");
        try (Cluster adder = StoredState.open("adder", files.resolve("added.db"));
                Cluster clearer = StoredState.open("clearer", files.resolve("cleared.db"))) {
            assertEquals(List.of("counter cleared = 103", "counter restored = 103", REGISTER), lines(adder));
            assertEquals(List.of("counter restored = 1100", REGISTER), lines(clearer));

            clearer.join("127.0.0.1:" + adder.self().address().getPort()).get(1, TimeUnit.MINUTES);
            List<String> joined = List.of("counter cleared = 3", "counter restored = 1103", REGISTER);
            Await.until(
                    "both read " + joined,
                    () -> lines(adder).equals(joined) && lines(clearer).equals(joined));
        }
    }

    private static List<String> lines(Cluster member) {
        return StoredState.lines(member.state().snapshot());
    }
}
