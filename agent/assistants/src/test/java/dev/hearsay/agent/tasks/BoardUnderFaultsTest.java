package dev.hearsay.agent.tasks;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;

/** Runs a {@link Crew} for many seeds. */
@Tag("slow")
class BoardUnderFaultsTest {
    @Seeded(13)
    void killsLoseNoTaskAndDoubleNoneAndTheWorkOfTheDeadComesBack(RandomSeeds seeds) {
        assertTrue(runUntil(crew -> crew.inherited > 0, seeds, false, false), "no holder was killed");
    }

    /** About one seed in fifteen doubles a task. */
    @Seeded(5)
    void splitsAndPausesLoseNeitherATaskNorOneOfTwoResults(RandomSeeds seeds) {
        assertTrue(runUntil(crew -> crew.doubled > 0, seeds, true, false), "no split doubled a task");
    }

    @Seeded(13)
    void aPlanThatChangesUnderKillsGivesOutNeitherAStoppedTaskNorItsDependants(RandomSeeds seeds) {
        assertTrue(
                runUntil(crew -> crew.plan.seen.size() == 5 && crew.plan.checkedClaims > 0, seeds, false, true),
                "no crew made all five kinds of change");
    }

    @Seeded(5)
    void aPlanThatChangesInSplitsLosesNoHistory(long seed) {
        new Crew(seed, true, true).run();
    }

    /** Runs the seeds, and further ones until a crew has met the case. A seed that is repeated alone need not meet it. */
    private static boolean runUntil(Predicate<Crew> meetsCase, RandomSeeds seeds, boolean splits, boolean replans) {
        boolean met = seeds.size() == 1;
        int runs = 0;
        for (long seed : seeds.withCount(150)) {
            Crew crew = new Crew(seed, splits, replans);
            crew.run();
            met |= meetsCase.test(crew);
            if (++runs >= seeds.size() && met) {
                return true;
            }
        }
        return false;
    }
}
