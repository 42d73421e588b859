package dev.hearsay.node.partition;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.node.Spin;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Has the model checker Spin search all states of {@code handoff.pml}. */
@Tag("slow")
class HandoffModelTest {
    @TempDir
    Path folder;

    @Test
    void noStateHasTwoHoldersOrLosesTheState() throws Exception {
        String report = new Spin(folder).search("handoff.pml", "-O1", "-DCHANGES=6");
        assertTrue(report.contains("errors: 0"), report);
        assertFalse(report.contains("Search not completed") || report.contains("too small"), report);
    }

    @Test
    void replacementDuringAPauseKeepsOneHolder() throws Exception {
        String report = new Spin(folder).search("handoff.pml", "-O0", "-DCHANGES=4 -DREPLACEMENT");
        assertTrue(report.contains("errors: 0"), report);
        assertFalse(report.contains("Search not completed") || report.contains("too small"), report);
    }

    @ParameterizedTest
    @ValueSource(strings = {"FORGETS_UNSEEN_HOLDER", "MISSES_SUCCESSOR"})
    void bothSidesOfAReplacementMustWait(String fault) throws Exception {
        String report = new Spin(folder).search("handoff.pml", "-O0", "-DCHANGES=4 -DREPLACEMENT -D" + fault);
        assertTrue(report.contains("assertion violated"), report);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NO_RESERVATION",
                "SURVEY_OUTLIVES_MAP",
                "NO_FAILOVER_DELAY",
                "GIVES_TWICE",
                "GIVES_BEFORE_RELEASE",
                "DROPS_WHEN_GIVEN",
                "HIDES_TRANSFER",
                "MISSES_MOVE",
                "TRUSTS_OLD_OFFER",
                "PARKS_AS_SOLE_COPY",
                "MISSES_PARKING",
                "RESUMES_AFTER_GIVING"
            })
    void eachRuleIsNeeded(String fault) throws Exception {
        String report = new Spin(folder).search("handoff.pml", "-O0", "-D" + fault);
        assertTrue(report.contains("assertion violated"), report);
    }
}
