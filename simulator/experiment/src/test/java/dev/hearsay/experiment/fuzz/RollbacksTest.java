package dev.hearsay.experiment.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.experiment.Dice;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollbacksTest {
    /** Of three members, n0 goes back from 10 s to 4 s, and so many others from 12 s to 2 s. */
    @ParameterizedTest
    @CsvSource({"1, 8000, 8000", "2, 8000, 4000", "2, 10000, 4000", "2, 3000, 3000", "2, 11000, 11000"})
    void aCopyIsFromATimeThatSomeMemberHasKept(int others, long wanted, long taken) {
        Rollbacks rollbacks = new Rollbacks(3);
        var _ = rollbacks.add(10_000, 0, 1, 4_000);
        var _ = rollbacks.add(12_000, 1, others, 2_000);

        assertEquals(Dice.millis(taken), rollbacks.add(20_000, 0, 1, wanted).get("copied-at"));
    }
}
