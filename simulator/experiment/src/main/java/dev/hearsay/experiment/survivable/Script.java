package dev.hearsay.experiment.survivable;

import dev.hearsay.api.partition.PartitionSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * All that happens in one run. Times are in milliseconds, and machines are indexes from 0.
 *
 * @param seed of the network, and of the applications' choices
 * @param partitions their count; 0 if the application has none
 * @param concurrency how many partitions run their callbacks side by side
 * @param burst how many keys a process writes just before it stops
 * @param waivers the cases for which this run skips a check
 */
record Script(
        long seed,
        Seeding seeding,
        Set<Trait> traits,
        int partitions,
        int concurrency,
        int burst,
        Pace pace,
        List<Step> steps,
        Fault fault,
        Setup setup,
        Mishaps mishaps,
        List<Exclusion> waivers) {
    /** The supervisor's grace period, and so the longest time for which a process outlives its stop signal. */
    static final int GRACE = 30_000;

    /** How long the operator waits for a new replica before undoing a faulty rollout. */
    static final int ROLLOUT_DEADLINE = 45_000;

    /** A flapping member is paused this long, once in each cycle. */
    static final int FLAP_PAUSE = 8_000;

    static final int FLAP_CYCLE = 11_000;

    /** A longer cut begins before the operations, and outlasts most of them. */
    static final int SHORT_CUT = 40_000;

    /** By then, the calls that a cut has surprised have failed, and every link has found its relay. */
    static final int CUT_SETTLES = 25_000;

    /** A leaver may have been cut off for so long, or up to twice as long, when it gets its stop signal. */
    static final int LONG_SPLIT = 360_000;

    /** Which members are the seeds. */
    enum Seeding {
        /** Machine 0 runs a member without the application, which no step or fault touches. */
        SEPARATE_MEMBER,
        ALL_REPLICAS,
        FIRST_REPLICA,
        /** One name that resolves to the running replicas, as that of a headless service does. */
        DNS_NAME
    }

    /** What the application does, apart from writing to a map. */
    enum Trait {
        REQUESTS,
        TOPIC,
        CACHE,
        WATCHER,
        EVICTS_BATCHES,
        CLOSES_PARTITIONS_FIRST,
        /** Deregisters, waits and leaves by itself, instead of calling {@code shutdown()}. */
        OWN_SHUTDOWN_SEQUENCE,
        CONFIRMS_WRITES,
        /** All processes but the first replicas have the setting {@code Bootstrap.NEVER}. */
        NEVER_BOOTSTRAPS_AGAIN,
        JOBS_PUBLISH,
        JOBS_ONLY_CLOSE,
        /** Replicas also write to counters, sets and registers, and keys with a time to live. */
        ALL_TYPES,
        /** A state file ends with its process, as in a pod's {@code emptyDir}. */
        LOSES_DISKS,
        /** Replicas start as in Spring: the application is built first, and the member gets its seeds afterwards. */
        JOINS_LATE,
        /** Replicas call {@code every} and {@code lead}. */
        SCHEDULES,
        /** The partitions' data is only in the database, and {@code onRelease} returns nothing. */
        HANDS_NOTHING_OVER,
        /** Replicas have entities too. Only runs with partitions have this trait, so the same exclusions apply. */
        ENTITIES
    }

    /** The longest time of each kind of callback. A call takes between a quarter of that time and all of it. */
    record Pace(int listener, int handler, int keyHandler, int onAcquire, int onRelease) {
        static final Pace INSTANT = new Pace(0, 0, 0, 0, 0);
    }

    /** What the operator does. */
    enum Action {
        /** Starts replicas once their machines are free, and waits until they are ready. */
        START,
        /** Sends replicas the stop signal, and does not wait. */
        STOP,
        /** Starts a replica, and sends the stop signal within a second. */
        START_AND_ABORT,
        /** Starts a process that writes at once, and stops when the writes are acknowledged. */
        RUN_JOB
    }

    /** An action, which follows the pause. */
    record Step(int pause, Action action, List<Integer> machines) {}

    /**
     * The one fault.
     *
     * @param peer the other end of a cut link, or the neighbor of a holder that is cut off
     * @param offset from the end of that step's pause; not before the pause begins
     */
    record Fault(Kind kind, int victim, int peer, int step, int offset, int lasts) {
        static final Fault NONE = new Fault(Kind.NONE, -1, -1, 0, 0, 0);

        Fault lasting(int millis) {
            return new Fault(kind, victim, peer, step, offset, millis);
        }

        enum Kind {
            NONE,
            /** New replicas reach only each other. */
            FIREWALL,
            KILL,
            POWER_OFF,
            PAUSE,
            ISOLATE,
            CUT_LINK,
            DROP_CONNECTIONS,
            PACKET_LOSS,
            /** Three pauses, after which the victim is the only survivor of a scale-down. */
            FLAPPING,
            /** All replicas write until they are refused, and the state stays full through the remaining operations. */
            FULL_STATE,
            HUNG_DISK,
            /** The victim needs seconds to confirm a write. */
            SLOW_MEMBER,
            /** The victim is isolated together with the peer at the moment when it gets a lease. */
            CUT_OFF_HOLDER,
            DNS_FAILS,
            DNS_LAGS,
            /** The seed of new replicas is a load balancer, which may pick the caller. */
            LOAD_BALANCER,
            /** The first new replica has the victim's name. */
            DUPLICATE_NAME,
            /** New replicas have no room for the cluster's data. */
            SMALLER_HEAP;

            /** Returns whether the {@link Platform} has the fault, from the start of a rollout. */
            boolean isOfPlatform() {
                return this == FIREWALL || compareTo(DNS_FAILS) >= 0;
            }

            /** Returns whether it is one of the {@link WriteFaults}. */
            boolean isOfWrites() {
                return compareTo(FULL_STATE) >= 0 && compareTo(CUT_OFF_HOLDER) <= 0;
            }

            boolean needsDisks() {
                return this == HUNG_DISK || this == SLOW_MEMBER;
            }

            /** Returns whether the run's limit or its bound on a write's time leaves no room for large values and bursts. */
            boolean needsSmallWrites() {
                return this == FULL_STATE || needsDisks();
            }
        }
    }

    Script with(Setup newSetup, List<Exclusion> newWaivers) {
        return new Script(
                seed,
                seeding,
                traits,
                partitions,
                concurrency,
                burst,
                pace,
                steps,
                fault,
                newSetup,
                mishaps,
                newWaivers);
    }

    Script with(Set<Trait> newTraits, Fault newFault, Mishaps newMishaps) {
        return new Script(
                seed,
                seeding,
                newTraits,
                partitions,
                concurrency,
                burst,
                pace,
                steps,
                newFault,
                setup,
                newMishaps,
                waivers);
    }

    boolean waives(Exclusion known) {
        return waivers.contains(known);
    }

    /** Returns whether the application sets neither the partitions' count nor their concurrency. */
    boolean hasDefaultPartitions() {
        return partitions == PartitionSettings.DEFAULT.count() && concurrency == 1;
    }

    /** Returns the longest time that one member needs to acquire all partitions. */
    int allLoads() {
        return partitions * pace.onAcquire;
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** Returns whether jobs publish instead of writing. */
    boolean jobsPublish() {
        return has(Trait.TOPIC) && has(Trait.JOBS_PUBLISH);
    }

    /** Returns whether the first replicas correct a rollout: DNS lists broken ones beside them, and has a name for the ready ones. */
    boolean correctsRollout() {
        return seeding == Seeding.DNS_NAME && setup.majority() && seed % 2 == 0;
    }

    /** Returns whether a new replica may stay unready, which stops the rollout. */
    boolean rolloutMayStop() {
        return hasFault(Fault.Kind.FIREWALL, Fault.Kind.DUPLICATE_NAME, Fault.Kind.SMALLER_HEAP)
                || (hasFault(Fault.Kind.DNS_FAILS, Fault.Kind.DNS_LAGS) && fault.lasts >= ROLLOUT_DEADLINE);
    }

    boolean hasFault(Fault.Kind... kinds) {
        return List.of(kinds).contains(fault.kind);
    }

    /** Returns whether the victim is away for so long that others may take its partitions. */
    boolean hasLongOutage() {
        return hasFault(Fault.Kind.PAUSE, Fault.Kind.ISOLATE) && fault.lasts > Exclusion.OUTAGE;
    }

    /** Returns whether a link is broken for minutes. Once that cut has settled, it may fail nothing. */
    boolean hasLastingCut() {
        return hasFault(Fault.Kind.CUT_LINK) && fault.lasts > SHORT_CUT;
    }

    /** Returns whether the cut stops only what the victim sends. */
    boolean cutsOneWay() {
        return hasLastingCut() && seed % 3 == 0;
    }

    /** Returns whether no call may fail during the operations, unless the application does. */
    boolean allowsNoDisruption() {
        return isFaultless() || hasLastingCut();
    }

    /** Returns whether nothing fails, except perhaps the application. */
    boolean isFaultless() {
        return hasFault(Fault.Kind.NONE);
    }

    /** Returns the machines of all steps with that action, in order and with repetitions. */
    List<Integer> machines(Action action) {
        return machines(steps, action);
    }

    static List<Integer> machines(List<Step> steps, Action... actions) {
        return steps.stream()
                .filter(step -> List.of(actions).contains(step.action))
                .flatMap(step -> step.machines.stream())
                .toList();
    }

    /** Returns the replicas that these steps have started and not stopped. */
    static List<Integer> replicasAfter(List<Step> steps) {
        Set<Integer> replicas = new TreeSet<>();
        for (Step step : steps) {
            if (step.action == Action.START) {
                replicas.addAll(step.machines);
            } else {
                step.machines.forEach(replicas::remove);
            }
        }
        return List.copyOf(replicas);
    }

    /** Returns the steps from that of the fault on that may begin before the fault is over. */
    List<Step> stepsDuringFault() {
        int end = fault.step + 1;
        int remaining = fault.offset + fault.lasts;
        while (end < steps.size() && remaining >= steps.get(end).pause) {
            remaining -= steps.get(end++).pause;
        }
        return steps.subList(fault.step, end);
    }

    /** Returns for how long the fault can go on after its victim's stop signal; 0 if the victim is not stopped meanwhile. */
    int faultAfterVictimStops() {
        int remaining = fault.offset + fault.lasts + steps.get(fault.step).pause;
        for (Step step : stepsDuringFault()) {
            remaining -= step.pause;
            if (step.action == Action.STOP && step.machines.contains(fault.victim)) {
                return remaining;
            }
        }
        return 0;
    }

    /** Returns the replicas that are ready before the fault, and are not stopped until it is over. */
    List<Integer> replicasThroughoutFault() {
        List<Integer> replicas = new ArrayList<>(replicasAfter(steps.subList(0, fault.step)));
        replicas.removeAll(machines(stepsDuringFault(), Action.STOP));
        return replicas;
    }

    /** Describes the application. A run's history shows the steps and the fault. */
    String describe() {
        return "seeds: " + words(seeding) + "\nsetup: " + setup.describe() + "\napplication: " + partitions
                + " partitions, " + concurrency
                + " at a time, bursts of " + burst
                + " writes"
                + traits.stream().map(trait -> ", " + words(trait)).collect(Collectors.joining())
                + "\nlock: " + words(LockedIncrements.Lock.of(this))
                + "\nlongest callbacks, in ms: " + pace + "\nmishaps: " + mishaps.describe() + "\nfault: "
                + words(fault.kind) + "\n";
    }

    static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
