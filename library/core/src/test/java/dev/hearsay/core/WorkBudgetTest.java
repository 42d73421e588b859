package dev.hearsay.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.WorkBudget.Work;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WorkBudgetTest {
    private static final long SECOND = 1_000_000_000L;

    private final WorkBudget budget = new WorkBudget();

    private int takeAll(Work work, int second) {
        int taken = 0;
        while (budget.allows(work, second * SECOND)) {
            taken++;
        }
        return taken;
    }

    @Test
    void noKindTakesMoreThanHalfOfWhatIsLeft() {
        assertEquals(512, takeAll(Work.EXTRA_PROBE, 0));
        assertEquals(64, takeAll(Work.HELPERS, 0));
        assertEquals(512, takeAll(Work.EXTRA_PROBE, 1));
    }

    @Test
    void onePauseCountsOnceAndIsForgottenSecondBySecond() {
        IntStream.range(0, 100).forEach(timer -> budget.onLag(3, SECOND / 2, 0));

        assertEquals(
                List.of(8, 8, 16, 32, 64, 128, 256, 512, 512),
                IntStream.range(0, 9)
                        .mapToObj(second -> takeAll(Work.EXTRA_PROBE, second))
                        .toList());
    }

    @ParameterizedTest
    @EnumSource
    void lastingLagLeavesEachKindALittleWhateverTheOthersTake(Work work) {
        // A comparison costs three times as much as any other work.
        int seconds = work == Work.COMPARISON ? 120 : 40;
        int taken = 0;
        for (int second = -10; second < seconds; second++) {
            budget.onLag(1, SECOND / 8, second * SECOND);
            for (Work other : Work.values()) {
                int now = takeAll(other, second);
                taken += other == work && second >= 0 ? now : 0;
            }
        }
        assertTrue(taken >= 5 && taken <= 40, taken + " in " + seconds + " s");
    }

    @Test
    void secondsWithoutATurnPayForNothing() {
        int taken = 0;
        for (int second = -40; second < 160; second += 4) {
            budget.onLag(3, 4 * SECOND, second * SECOND);
            int now = takeAll(Work.HELPERS, second);
            taken += second >= 0 ? now : 0;
        }
        assertEquals(10, taken, "one in four turns");
    }
}
