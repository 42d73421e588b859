package dev.hearsay.experiment.survivable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.fuzz.Fuzzer;
import dev.hearsay.experiment.survivable.Script.Action;
import dev.hearsay.experiment.survivable.Script.Fault;
import dev.hearsay.experiment.survivable.Script.Pace;
import dev.hearsay.experiment.survivable.Script.Seeding;
import dev.hearsay.experiment.survivable.Script.Trait;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SurvivableRunTest {
    private static final SwitchedOff OFF = SwitchedOff.listed();
    private static final List<Script> SCRIPTS = LongStream.range(0, 4_000)
            .mapToObj(place -> RandomScript.draw(Fuzzer.number(1, place), OFF))
            .toList();

    @ParameterizedTest
    @EnumSource(from = "KILL", to = "PACKET_LOSS")
    void faultMeetsEveryActionDespiteLimitsAndSwitchedOffCases(Fault.Kind kind) {
        List<Action> met = SCRIPTS.stream()
                .filter(script -> script.hasFault(kind) && script.partitions() > 0)
                .map(script -> script.steps().get(script.fault().step()).action())
                .toList();
        assertTrue(met.containsAll(List.of(Action.values())), met::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "DNS_FAILS, true",
        "DUPLICATE_NAME, true",
        "SMALLER_HEAP, true",
        "DNS_LAGS, false",
        "LOAD_BALANCER, false",
        "FLAPPING, false"
    })
    void rolloutWithDefaultSettingsKeepsAllData(Fault.Kind kind, boolean stops) {
        String history = passFirst(script -> script.hasFault(kind)
                && script.fault().lasts() > 30_000
                && script.seeding() == Seeding.DNS_NAME
                && script.partitions() == 0
                && !script.setup().majority()
                && !script.has(Trait.NEVER_BOOTSTRAPS_AGAIN));
        assertEquals(stops, history.contains("stops the rollout"), history);
    }

    @Test
    void defaultsStopARolloutBehindAFirewall() {
        String history = passFirst(script -> script.hasFault(Fault.Kind.FIREWALL)
                && !script.setup().majority()
                && !script.has(Trait.NEVER_BOOTSTRAPS_AGAIN));
        assertTrue(history.contains("stops the rollout"), history);
    }

    @Test
    void correctedRolloutStartsAndALaterOneStopsBehindAFirewall() {
        String history = passFirst(script -> script.correctsRollout()
                && script.hasFault(Fault.Kind.FIREWALL)
                && script.machines(Action.START).stream().distinct().count()
                        >= 2L * script.steps().get(0).machines().size()
                && !script.has(Trait.NEVER_BOOTSTRAPS_AGAIN));
        assertTrue(history.contains("stops the rollout"), history);
    }

    @Test
    void seedsWithoutAFileWaitAfterAPowerCut() {
        String history = passFirst(script -> script.setup().hasStores()
                && script.isFaultless()
                && Script.replicasAfter(script.steps()).size() == 3);
        assertTrue(history.contains("lose power together"), history);
    }

    /** The heir has missed the news of the leave, and has only the leaver's tunnel to find out whom to ask. */
    @Test
    void heirBeyondACutLinkLearnsOfTheLeaveFromTheRelay() {
        SurvivableRun.Result result = SurvivableRun.run(Fuzzer.number(448274491, 1217), OFF);

        assertTrue(result.violation().isEmpty(), result.violation()::toString);
        assertTrue(result.history().contains("cut link"), result.history());
    }

    @Test
    void soleSeedRestartsWithoutLosingPartitions() {
        passFirst(script -> script.seeding() == Seeding.FIRST_REPLICA
                && script.machines(Action.STOP).contains(0)
                && script.partitions() == 8
                && !script.setup().majority()
                && !script.has(Trait.NEVER_BOOTSTRAPS_AGAIN));
    }

    @Test
    void jobThatOnlyClosesKeepsTwoThousandWrites() {
        passFirst(script -> script.burst() == 2_000
                && script.has(Trait.JOBS_ONLY_CLOSE)
                && !script.jobsPublish()
                && !script.machines(Action.RUN_JOB).isEmpty());
    }

    @Test
    void shutdownHandsOverPartitionsWithSlowConcurrentCallbacks() {
        passFirst(script -> script.isFaultless()
                && script.partitions() == 64
                && script.concurrency() > 1
                && script.pace().onAcquire() >= 200
                && !script.has(Trait.OWN_SHUTDOWN_SEQUENCE)
                && !script.machines(Action.STOP).isEmpty());
    }

    @Test
    void replicaThatIsCutOffAtItsStopHandsOverAllTypesAlthoughItsStateFileIsLost() {
        passFirst(script -> script.hasFault(Fault.Kind.ISOLATE)
                && script.faultAfterVictimStops() > Exclusion.OUTAGE
                && script.has(Trait.ALL_TYPES)
                && script.has(Trait.LOSES_DISKS));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 8})
    void replicaThatStopsLateInALongSplitHandsOverItsData(int partitions) {
        passFirst(script -> script.fault().lasts() > Script.LONG_SPLIT
                && script.steps().get(0).machines().size() == 2
                && script.partitions() == partitions);
    }

    @Test
    void confirmedWritesSurviveTheirWriter() {
        passFirst(script ->
                script.hasFault(Fault.Kind.POWER_OFF) && script.has(Trait.CONFIRMS_WRITES) && script.partitions() == 0);
    }

    @ParameterizedTest
    @EnumSource
    void faultMeetsEverySetupAndTheDefaults(Fault.Kind kind) {
        List<Script> scripts =
                SCRIPTS.stream().filter(script -> script.hasFault(kind)).toList();
        List<Setup> setups = scripts.stream().map(Script::setup).toList();
        assertTrue(setups.stream().anyMatch(Setup::tcp));
        assertTrue(setups.stream().anyMatch(Setup::hasStores));
        assertEquals(
                !kind.needsSmallWrites(),
                setups.stream().anyMatch(setup -> setup.hasLargeValues() && setup.megabits() > 0));
        assertTrue(scripts.stream()
                .anyMatch(script -> script.hasDefaultPartitions()
                        && (kind.needsDisks() || script.setup().equals(Setup.PLAIN))));
    }

    @ParameterizedTest
    @EnumSource(from = "FULL_STATE", to = "CUT_OFF_HOLDER")
    void faultOfTheWritePathLosesNoWriteInARollout(Fault.Kind kind) {
        passFirst(script -> script.hasFault(kind)
                && script.partitions() == 0
                && script.machines(Action.STOP).size() > 1);
    }

    @ParameterizedTest
    @EnumSource
    void faultMeetsEveryMishapAndJobsAtALateJoin(Fault.Kind kind) {
        List<Script> scripts =
                SCRIPTS.stream().filter(script -> script.hasFault(kind)).toList();
        for (Mishaps.Outage outage : Mishaps.Outage.values()) {
            assertTrue(scripts.stream().anyMatch(script -> script.mishaps().outage() == outage));
        }
        assertTrue(scripts.stream().anyMatch(script -> script.mishaps().throwPercent() > 0));
        assertTrue(scripts.stream().anyMatch(script -> script.has(Trait.JOINS_LATE) && script.has(Trait.SCHEDULES)));
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSE", "ISOLATE"})
    void readsAgreeWithTheDatabaseAfterAnOutageOfMinutes(Fault.Kind kind) {
        passFirst(script -> script.hasFault(kind)
                && script.fault().lasts() > 120_000
                && script.partitions() == 64
                && script.has(Trait.CACHE));
    }

    /** Runs the first matching script, and returns its history. */
    private static String passFirst(Predicate<Script> wanted) {
        SurvivableRun.Result result =
                SurvivableRun.run(SCRIPTS.stream().filter(wanted).findFirst().orElseThrow());
        assertEquals(Optional.empty(), result.violation(), result::history);
        return result.history();
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "KILL", "PAUSE"})
    void runWithSlowCallbacksPassesAndRepeatsExactly(Fault.Kind kind) {
        Script slow = SCRIPTS.stream()
                .filter(script -> script.hasFault(kind)
                        && script.partitions() == 8
                        && !script.pace().equals(Pace.INSTANT))
                .findFirst()
                .orElseThrow();
        SurvivableRun.Result result = SurvivableRun.run(slow);
        assertEquals(Optional.empty(), result.violation(), result::history);
        assertEquals(result, SurvivableRun.run(slow));
    }

    /** While n2 restarts, only the slow n1 confirms. Its replies arrive after n2's return. */
    @Test
    void slowRepliesFromBeforeARestartDoNotTeachAWriterToWait() {
        Script script = RandomScript.draw(Fuzzer.number(27011007, 82), OFF);
        assertEquals(Script.Fault.Kind.SLOW_MEMBER, script.fault().kind());
        assertEquals(Optional.empty(), SurvivableRun.run(script).violation());
    }
}
