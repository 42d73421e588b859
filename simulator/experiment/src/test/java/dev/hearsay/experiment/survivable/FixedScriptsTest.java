package dev.hearsay.experiment.survivable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.experiment.survivable.Script.Action;
import dev.hearsay.experiment.survivable.Script.Fault;
import dev.hearsay.experiment.survivable.Script.Pace;
import dev.hearsay.experiment.survivable.Script.Seeding;
import dev.hearsay.experiment.survivable.Script.Step;
import dev.hearsay.experiment.survivable.Script.Trait;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scripts that once failed. They are written out, because a change of the generator gives their numbers other scripts. */
@Tag("slow")
class FixedScriptsTest {
    @Test
    void partitionsOfALeaverSurviveThePowerLossOfASuccessor() {
        SurvivableRun.Result result = SurvivableRun.run(new Script(
                -9101925621553914814L,
                Seeding.ALL_REPLICAS,
                EnumSet.of(
                        Trait.REQUESTS,
                        Trait.WATCHER,
                        Trait.CLOSES_PARTITIONS_FIRST,
                        Trait.OWN_SHUTDOWN_SEQUENCE,
                        Trait.CONFIRMS_WRITES,
                        Trait.JOINS_LATE,
                        Trait.SCHEDULES,
                        Trait.ENTITIES),
                64,
                4,
                4,
                new Pace(50, 3, 18, 3, 62),
                List.of(
                        new Step(20, Action.START, List.of(0, 1)),
                        new Step(1085, Action.START, List.of(2)),
                        new Step(9381, Action.STOP, List.of(0)),
                        new Step(3, Action.START, List.of(3)),
                        new Step(11701, Action.STOP, List.of(1))),
                new Fault(Fault.Kind.POWER_OFF, 1, 2, 3, 147, 0),
                Setup.PLAIN,
                Mishaps.NONE,
                List.of()));

        assertEquals(Optional.empty(), result.violation(), result::history);
    }

    /** n3 still waits for its silent seed when it meets n1's rival copies. */
    @Test
    void newcomerMergesTheCopiesOfALeaverFromBeyondALongSplit() {
        SurvivableRun.Result result = SurvivableRun.run(new Script(
                -5214594433210094977L,
                Seeding.ALL_REPLICAS,
                EnumSet.of(
                        Trait.TOPIC,
                        Trait.WATCHER,
                        Trait.EVICTS_BATCHES,
                        Trait.CLOSES_PARTITIONS_FIRST,
                        Trait.JOINS_LATE,
                        Trait.ENTITIES),
                64,
                64,
                5,
                new Pace(11, 83, 11, 2000, 1),
                List.of(
                        new Step(4, Action.START, List.of(0, 1, 2)),
                        new Step(632_331, Action.STOP, List.of(0, 1)),
                        new Step(10_335, Action.START, List.of(3)),
                        new Step(3759, Action.STOP, List.of(2))),
                new Fault(Fault.Kind.ISOLATE, 1, -1, 1, -632_316, 645_700),
                new Setup(false, 0, 0, 10_000, false),
                Mishaps.NONE,
                List.of(Exclusion.LONG_OUTAGE, Exclusion.CLAIM_ON_EACH_SIDE)));

        assertEquals(Optional.empty(), result.violation(), result::history);
    }

    /** The balancer leads n2 to n3 before n3 has its seeds, so the two have a lineage of their own when they reach n0. */
    @Test
    void newcomersThatHaveMetEachOtherStillJoinTheirSeed() {
        SurvivableRun.Result result = SurvivableRun.run(new Script(
                -8841549335058667220L,
                Seeding.DNS_NAME,
                EnumSet.of(
                        Trait.TOPIC,
                        Trait.CACHE,
                        Trait.WATCHER,
                        Trait.CLOSES_PARTITIONS_FIRST,
                        Trait.OWN_SHUTDOWN_SEQUENCE,
                        Trait.JOINS_LATE),
                0,
                1,
                2,
                Pace.INSTANT,
                List.of(
                        new Step(288, Action.START, List.of(0, 1)),
                        new Step(916, Action.START, List.of(2, 3)),
                        new Step(11_009, Action.STOP, List.of(0, 1))),
                new Fault(Fault.Kind.LOAD_BALANCER, 0, -1, 1, -1, 90_000),
                new Setup(false, 0, 0, 10_000, false),
                Mishaps.NONE,
                List.of()));

        assertEquals(Optional.empty(), result.violation(), result::history);
    }

    @Test
    void newcomersThatNeverBootstrapDoNotRefuseTheirSeedEither() {
        SurvivableRun.Result result = SurvivableRun.run(new Script(
                4884887592529591367L,
                Seeding.DNS_NAME,
                EnumSet.of(
                        Trait.WATCHER,
                        Trait.CONFIRMS_WRITES,
                        Trait.NEVER_BOOTSTRAPS_AGAIN,
                        Trait.JOBS_ONLY_CLOSE,
                        Trait.JOINS_LATE),
                0,
                1,
                7,
                Pace.INSTANT,
                List.of(
                        new Step(7308, Action.START, List.of(0, 1, 2)),
                        new Step(75, Action.START, List.of(3, 4, 5)),
                        new Step(2311, Action.STOP, List.of(2, 1, 0))),
                new Fault(Fault.Kind.LOAD_BALANCER, 2, -1, 1, -1, 90_000),
                Setup.PLAIN,
                Mishaps.NONE,
                List.of()));

        assertEquals(Optional.empty(), result.violation(), result::history);
    }

    /** n5 has the name of n3, and so owns the partition that the other newcomers' arrival moves to n3. */
    @Test
    void memberWhoseNameIsTakenAcquiresNoPartition() {
        SurvivableRun.Result result = SurvivableRun.run(new Script(
                3176288771696372447L,
                Seeding.DNS_NAME,
                EnumSet.of(
                        Trait.REQUESTS,
                        Trait.TOPIC,
                        Trait.WATCHER,
                        Trait.CLOSES_PARTITIONS_FIRST,
                        Trait.CONFIRMS_WRITES,
                        Trait.LOSES_DISKS,
                        Trait.HANDS_NOTHING_OVER,
                        Trait.ENTITIES),
                8,
                64,
                2000,
                new Pace(14, 4, 2, 1, 240),
                List.of(
                        new Step(6329, Action.START, List.of(0, 1, 2, 3, 4)),
                        new Step(253, Action.START, List.of(5, 6, 7, 8, 9)),
                        new Step(8380, Action.STOP, List.of(1, 0, 2, 3, 4))),
                new Fault(Fault.Kind.DUPLICATE_NAME, 3, -1, 1, -1, 90_000),
                new Setup(true, 1, 0, 0, true),
                new Mishaps(10, Mishaps.Outage.NONE, 0, 0, 0),
                List.of()));

        assertEquals(Optional.empty(), result.violation());
    }
}
