package dev.hearsay.agent.tasks;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a {@link Crew} for many seeds. {@code -Dhearsay.seed=17} repeats one, and {@code -Dhearsay.seeds} scales their number. */
@Tag("slow")
class BoardUnderFaultsTest {
    @Test
    void killsLoseNoTaskAndDoubleNoneAndTheWorkOfTheDeadComesBack() {
        List<Crew> crews = run(false, false, 6);
        assertTrue(crews.size() == 1 || crews.stream().anyMatch(crew -> crew.inherited > 0), "no holder was killed");
    }

    @Test
    void splitsAndPausesLoseNeitherATaskNorOneOfTwoResults() {
        List<Crew> crews = run(true, false, 16);
        // About one seed in fifteen doubles a task, so further seeds run until one has.
        Stream<Crew> further = LongStream.rangeClosed(crews.size() + 1L, 150).mapToObj(seed -> run(seed, true, false));
        assertTrue(
                crews.size() == 1 || Stream.concat(crews.stream(), further).anyMatch(crew -> crew.doubled > 0),
                "no split doubled a task");
    }

    @Test
    void aPlanThatChangesUnderKillsGivesOutNeitherAStoppedTaskNorItsDependants() {
        List<Crew> crews = run(false, true, 6);
        assertTrue(
                crews.size() == 1
                        || crews.stream().anyMatch(crew -> crew.plan.seen.size() == 5 && crew.plan.checkedClaims > 0),
                "no crew made all five kinds of change");
    }

    @Test
    void aPlanThatChangesInSplitsLosesNoHistory() {
        run(true, true, 16);
    }

    private static List<Crew> run(boolean splits, boolean replans, int fewer) {
        Long only = Long.getLong("hearsay.seed");
        int count = Math.max(4, Integer.getInteger("hearsay.seeds", 80) / fewer);
        return (only == null ? LongStream.rangeClosed(1, count) : LongStream.of(only))
                .mapToObj(seed -> run(seed, splits, replans))
                .toList();
    }

    private static Crew run(long seed, boolean splits, boolean replans) {
        Crew crew = new Crew(seed, splits, replans);
        crew.run();
        return crew;
    }
}
