package dev.hearsay.node.lease;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.node.Spin;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Has the model checker Spin search all states of the models in {@code src/test/spin}. */
@Tag("slow")
class LeaseModelTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"leases.pml, -DEXCLUSION", "leases.pml, -DTOKENS", "lists.pml, -DEXCLUSION", "lists.pml, -DLONGER_TERM"
    })
    void noStateBreaksAPromise(String model, String check) throws Exception {
        String report = new Spin(folder).search(model, "-O1", check);
        assertTrue(report.contains("errors: 0"), report);
        assertFalse(report.contains("Search not completed") || report.contains("too small"), report);
        report.lines().filter(line -> line.contains("states, stored")).forEach(System.out::println);
    }

    @ParameterizedTest
    @CsvSource({
        "-DNO_WAIT_AFTER_START, phase",
        "-DTOKENS -DFLOOR_STARTS_AT_ZERO, lastToken",
        "-DMAJORITY_OF_THE_LIVE, phase",
        "-DGOSSIP_FREES_VOTES, phase",
        "-DTIMER_STARTS_AT_REPLY, phase",
        "-DRENEWS_BESIDE_ANY_VOTE, phase",
        "-DWINS_LATE, phase",
        "-DDRIFT=2, phase"
    })
    void aPlantedFaultBreaksOne(String fault, String assertion) throws Exception {
        String report = new Spin(folder).search("leases.pml", "-O0", fault);
        assertTrue(report.lines().anyMatch(line -> line.matches(".*assertion violated.*" + assertion + ".*")), report);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FOLLOWS_AT_ONCE",
                "SILENCE_IS_CONSENT",
                "IGNORES_CONTENDERS",
                "NO_WAIT_FOR_OLD_VOTES",
                "IGNORES_LONGER_TERM"
            })
    void aPlantedFaultLetsTwoListsVote(String fault) throws Exception {
        String report = new Spin(folder).search("lists.pml", "-O0", "-D" + fault);
        assertTrue(report.contains("assertion violated"), report);
    }
}
