package dev.hearsay.experiment.survivable;

import dev.hearsay.experiment.survivable.Script.Action;
import dev.hearsay.experiment.survivable.Script.Fault.Kind;
import dev.hearsay.experiment.survivable.Script.Pace;
import dev.hearsay.experiment.survivable.Script.Seeding;
import dev.hearsay.experiment.survivable.Script.Step;
import dev.hearsay.experiment.survivable.Script.Trait;
import java.util.List;
import java.util.stream.IntStream;

/** The conditions of the cases in {@code switched-off.txt}, which describes them. Delete a constant together with its line. */
enum OpenCase {
    CLOSE_WITHOUT_LEAVE,
    PUBLISH_BEFORE_READY,
    OWN_CALLS_DURING_LEAVE,
    SOLE_SEED_RESTART,
    OUTAGE_DURING_REPLACEMENT,
    SLOW_LOADS,
    CACHE_RESTART_SAME_NAME,
    CACHE_EVICTION_BATCH,
    CACHE_COLLECTORS_LEAVE,
    LOSSY_HANDOVER;

    /** Returns the name in the list. */
    String key() {
        return Script.words(this).replace(' ', '-');
    }

    boolean appliesTo(Script script) {
        boolean faultless = script.isFaultless();
        boolean jobs = !script.machines(Action.RUN_JOB).isEmpty();
        boolean stops = !Script.machines(script.steps(), Action.STOP, Action.START_AND_ABORT)
                .isEmpty();
        return switch (this) {
            case CLOSE_WITHOUT_LEAVE -> jobs && script.has(Trait.JOBS_ONLY_CLOSE);
            case PUBLISH_BEFORE_READY -> jobs && script.jobsPublish();
            case OWN_CALLS_DURING_LEAVE ->
                faultless
                        && stops
                        && script.has(Trait.LEAVES_WITH_OPEN_CALLS)
                        && !script.pace().equals(Pace.INSTANT)
                        && (script.has(Trait.REQUESTS) || script.partitions() > 0);
            case SOLE_SEED_RESTART -> script.seeding() == Seeding.FIRST_REPLICA && stopsSoonAfterSeedRestart(script);
            case OUTAGE_DURING_REPLACEMENT ->
                script.partitions() > 0 && script.hasFault(Kind.PAUSE, Kind.ISOLATE) && replacesAllWitnesses(script);
            // The loads outlast a request's timeout, or leave the releases too little of leaveTimeout.
            case SLOW_LOADS -> faultless ? script.allLoads() > 10_000 : script.allLoads() > 16_000 && stops;
            case CACHE_RESTART_SAME_NAME -> faultless && script.has(Trait.CACHE) && reusesName(script);
            case CACHE_EVICTION_BATCH -> faultless && script.has(Trait.CACHE) && script.has(Trait.EVICTS_BATCHES);
            case CACHE_COLLECTORS_LEAVE -> faultless && script.has(Trait.CACHE) && twoLeaveAndTwoStay(script.steps());
            case LOSSY_HANDOVER ->
                stops
                        && script.partitions() >= 1024
                        && script.hasFault(Kind.PACKET_LOSS)
                        && script.fault().lasts() > 15_000;
        };
    }

    /** A replica starts during the outage, and no replica that knew the victim before it stays. */
    private static boolean replacesAllWitnesses(Script script) {
        List<Step> steps = script.stepsDuringFault(0);
        List<Step> afterOnset = steps.subList(script.fault().offset() > 0 ? 1 : 0, steps.size());
        return script.fault().offset() + script.fault().lasts() > 0
                && !Script.machines(afterOnset, Action.START).isEmpty()
                && script.replicasThroughoutFault(2_000).stream()
                        .allMatch(replica -> replica == script.fault().victim());
    }

    /** The others try a restarted seed about twice a second. */
    private static boolean stopsSoonAfterSeedRestart(Script script) {
        int remaining = 0;
        for (Step step : script.steps().subList(1, script.steps().size())) {
            remaining -= step.pause();
            if (step.action() == Action.STOP && remaining > 0) {
                return true;
            }
            if (step.action() == Action.START && step.machines().contains(0)) {
                remaining = 1_500;
            }
        }
        return false;
    }

    private static boolean twoLeaveAndTwoStay(List<Step> steps) {
        return IntStream.range(0, steps.size())
                .anyMatch(index -> steps.get(index).action() == Action.STOP
                        && steps.get(index).machines().size() >= 2
                        && Script.replicasAfter(steps.subList(0, index + 1)).size() >= 2);
    }

    private static boolean reusesName(Script script) {
        List<Integer> started = script.machines(Action.START);
        return started.stream().distinct().count() < started.size();
    }
}
