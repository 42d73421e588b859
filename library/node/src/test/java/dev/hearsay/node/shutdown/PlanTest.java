package dev.hearsay.node.shutdown;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.node.feature.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times in the tables are seconds. */
class PlanTest {
    private static final long SECOND = 1_000_000_000;

    private final Intent intent = new Intent();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # timeout | budget | drained | delay | work | partitions | shared state | goodbye
            0         | 0      | 0       | 0     | 10   | 20         | 24           | 24.9
            0         | 0      | 0       | 3     | 13   | 23         | 27           | 27.9
            0         | 0      | 2       | 0     | 11.2 | 20.3       | 24           | 24.9
            0         | 0      | 12      | 0     | 21.2 | 30.3       | 34           | 34.9
            49        | 0      | 0       | 3     | 20   | 40         | 48           | 48.9
            30        | 0      | 5       | 0     | 15   | 25         | 29           | 29.9
            0         | 13     | 5       | 0     | 10   | 15         | 17           | 17.9
            49        | 13     | 0       | 0     | 5    | 10         | 12           | 12.9
            """)
    void deadlinesScaleWithTheTimeAfterTheDrain(
            long timeout,
            long budget,
            long drained,
            long delay,
            double work,
            double move,
            double state,
            double goodbye) {
        intent.timeout = timeout * SECOND;
        intent.budget = budget * SECOND;
        intent.drain = drained * SECOND;

        Plan plan = Plan.of(intent, drained * SECOND, delay * SECOND, 0);

        assertDeadline(work, plan, Stage.FINISH_WORK);
        assertDeadline(move, plan, Stage.MOVE_PARTITIONS);
        assertDeadline(state, plan, Stage.HAND_OFF);
        assertDeadline(goodbye, plan, Stage.GOODBYE);
    }

    @Test
    void onlyTheDefaultMayBeOverrun() {
        assertEquals(Long.MAX_VALUE, Plan.of(intent, 0, 0, 0).deadline(Stage.HAND_OFF, true));

        intent.timeout = 25 * SECOND;

        assertEquals(24 * SECOND, Plan.of(intent, 0, 0, 0).deadline(Stage.HAND_OFF, true));
    }

    @Test
    void publishesLeaveMostOfTheTimeToThePartitions() {
        intent.timeout = 13 * SECOND;
        Plan plan = Plan.of(intent, 0, 0, 0);

        assertEquals(
                2 * SECOND, plan.timeLeft(Stage.MOVE_PARTITIONS, 2 * SECOND).publishNanos());
        assertEquals(
                4 * SECOND, plan.timeLeft(Stage.FINISH_LISTENERS, 2 * SECOND).publishNanos());
        assertEquals(
                SECOND / 4, plan.timeLeft(Stage.FINISH_LISTENERS, 10 * SECOND).publishNanos());
    }

    private static void assertDeadline(double seconds, Plan plan, Stage stage) {
        assertEquals(seconds, (double) plan.deadline(stage, false) / SECOND, 0.05, stage.name());
    }
}
