package dev.hearsay.experiment.survivable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.experiment.survivable.Script.Action;
import dev.hearsay.experiment.survivable.Script.Fault;
import dev.hearsay.experiment.survivable.Script.Pace;
import dev.hearsay.experiment.survivable.Script.Seeding;
import dev.hearsay.experiment.survivable.Script.Step;
import dev.hearsay.experiment.survivable.Script.Trait;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The {@link TopicLedger}, and the scripts that test the contract hardest, which are rarely drawn. */
@Tag("slow")
class TopicContractTest {
    private final List<String> failures = new ArrayList<>();
    private final TopicLedger ledger = new TopicLedger((machine, what) -> failures.add(what));
    private final TopicLedger.Account subscriber = ledger.open(0, "n0");

    @Seeded(10)
    void holdersStopAfterASubscribersConnectionsWereDropped(RandomSeeds seeds) {
        assertPasses(
                seeds,
                Fault.Kind.DROP_CONNECTIONS,
                Seeding.ALL_REPLICAS,
                List.of(0, 1, 2),
                new Step(5_000, Action.STOP, List.of(1, 2)));
    }

    @Seeded(10)
    @ParameterizedTest
    @EnumSource(names = {"PAUSE", "ISOLATE"})
    void jobPublishesWhileTheOnlySubscriberIsAway(Fault.Kind kind, RandomSeeds seeds) {
        assertPasses(seeds, kind, Seeding.SEPARATE_MEMBER, List.of(1), new Step(9_000, Action.RUN_JOB, List.of(2)));
    }

    /** The first replica has the fault from the start of the step's pause. */
    private static void assertPasses(
            RandomSeeds seeds, Fault.Kind kind, Seeding seeding, List<Integer> replicas, Step step) {
        List<Step> steps = List.of(new Step(0, Action.START, replicas), step);
        Fault fault = new Fault(kind, replicas.get(0), -1, 1, -step.pause(), Exclusion.OUTAGE);
        Set<Trait> traits = Set.of(Trait.TOPIC, Trait.JOBS_PUBLISH);
        for (long seed : seeds) {
            SurvivableRun.Result result = SurvivableRun.run(new Script(
                    seed, seeding, traits, 0, 1, 1, Pace.INSTANT, steps, fault, Setup.PLAIN, Mishaps.NONE, List.of()));
            result.violation().ifPresent(what -> fail(what + "\n" + result.history()));
        }
    }

    @Test
    void gapOfOneJobDoesNotExcuseTheNext() {
        job(1);
        job(2);
        subscriber.onGap(new Gap("n1", 7, 1, 1));
        subscriber.verifyNoSilentLoss(0);
        assertEquals(List.of("a message of n1 is lost without a gap, among [2]"), failures);
    }

    @Test
    void killAndReportExcuseOnlyTheirOwnProcess() {
        job(1);
        job(2).onLossReported();
        job(3);
        ledger.onKilled(1);
        subscriber.verifyNoSilentLoss(0);
        assertEquals(List.of("a message of n1 is lost without a gap, among [1]"), failures);
    }

    @Test
    void gapConfirmsNothingAndIsFinal() {
        job(1).onConfirmed(1, List.of(subscriber));
        subscriber.onGap(new Gap("n1", 7, 1, 1));
        ledger.verifyConfirmations();
        subscriber.onMessage(new TopicMessage<>("n1", 7, 1, 1L));
        assertEquals(
                List.of(
                        "a publish has succeeded although no live subscriber had message 1",
                        "sequence 1 of n1 follows 1"),
                failures);
    }

    private TopicLedger.Account job(int message) {
        TopicLedger.Account job = ledger.open(1, "n1");
        job.onPublish(message);
        job.onAccepted(message);
        return job;
    }
}
