package dev.hearsay.experiment.survivable;

import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.core.Prng;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.survivable.Exclusion.Effect;
import dev.hearsay.experiment.survivable.Script.Action;
import dev.hearsay.experiment.survivable.Script.Fault;
import dev.hearsay.experiment.survivable.Script.Pace;
import dev.hearsay.experiment.survivable.Script.Seeding;
import dev.hearsay.experiment.survivable.Script.Step;
import dev.hearsay.experiment.survivable.Script.Trait;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws a script: two to five replicas, up to three operations, and in most scripts a fault beside one of the steps. */
final class RandomScript {
    /** No further operation follows this many steps. Many short runs meet more overlaps than a few long ones. */
    private static final int ENOUGH_STEPS = 4;

    /** The most milliseconds for the {@code onAcquire} calls of all partitions, to keep runs short: 200 for each of 1,024. */
    private static final int ALL_LOADS = 204_800;

    /** Four minutes outlast the partitions' and the cache's waits for an absent member. */
    private static final int LONGEST_OUTAGE = 240_000;

    private static final List<Fault.Kind> FAULTS = Stream.of(Fault.Kind.values())
            .filter(kind -> kind != Fault.Kind.NONE && !kind.isOfWrites())
            .toList();

    private static final List<Fault.Kind> WRITE_FAULTS =
            Stream.of(Fault.Kind.values()).filter(Fault.Kind::isOfWrites).toList();

    /** The others need this long to take over the lease of a holder that is cut off, and to use it. */
    private static final int TAKEOVER = 9_000;

    private final Dice dice;
    private final Fault.Kind kind;
    private final Seeding seeding;
    private final List<Step> steps = new ArrayList<>();
    private int machines;

    private RandomScript(Dice dice, Fault.Kind kind) {
        this.kind = kind;
        this.dice = dice;
        this.seeding = kind.isOfPlatform() || kind == Fault.Kind.FLAPPING
                ? Seeding.DNS_NAME
                : Seeding.values()[dice.weighted(2, 2, 1, 1)];
        this.machines = seeding == Seeding.SEPARATE_MEMBER ? 1 : 0;
    }

    /** Draws until a script is not excluded. The kind of fault stays, so that each kind gets its share. */
    static Script draw(long number, SwitchedOff off) {
        Dice dice = new Dice(number);
        // With random numbers of their own, the faults of writes leave the other runs of a seed as they are.
        Dice ofWrites = new Dice(Prng.mix(number + 80));
        Fault.Kind kind = ofWrites.chance(18)
                ? ofWrites.pick(WRITE_FAULTS)
                : dice.chance(25) ? Fault.Kind.NONE : dice.pick(FAULTS);
        while (true) {
            Script script = new RandomScript(dice, kind).script();
            script = script.with(Setup.draw(script), List.of());
            if (cutsWhatItShould(script)
                    && off.matching(script, Effect.NOT_DRAWN).isEmpty()) {
                script = harden(script, off);
                return script.with(script.setup(), off.matching(script, Effect.WAIVES_CHECK));
            }
        }
    }

    /** A cut needs two ends, and a holder that is cut off must leave a majority of the voters behind. */
    private static boolean cutsWhatItShould(Script script) {
        Fault fault = script.fault();
        if (script.hasFault(Fault.Kind.CUT_OFF_HOLDER)) {
            int[] voters = LockedIncrements.voters(script);
            long behind = IntStream.of(voters)
                    .filter(voter -> voter != fault.victim() && voter != fault.peer())
                    .count();
            return fault.victim() != fault.peer() && behind > voters.length / 2;
        }
        return !script.hasFault(Fault.Kind.CUT_LINK) || fault.victim() != fault.peer();
    }

    /** Adds mishaps, jobs, entities, late joins, long outages and lasting cuts. Has random numbers of its own, so the rest of a script does not depend on them. */
    private static Script harden(Script script, SwitchedOff off) {
        Dice dice = new Dice(Prng.mix(script.seed() + 1));
        Mishaps mishaps = Mishaps.draw(dice, script);
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        traits.addAll(script.traits());
        if (dice.chance(25)) {
            traits.add(Trait.JOINS_LATE);
        }
        if (dice.chance(25)) {
            traits.add(Trait.SCHEDULES);
        }
        if (dice.chance(40) && !mishaps.equals(Mishaps.NONE)) {
            traits.add(Trait.HANDS_NOTHING_OVER);
        }
        if (script.partitions() > 0 && new Dice(Prng.mix(script.seed() + 2)).chance(25)) {
            traits.add(Trait.ENTITIES);
        }
        Dice ofData = new Dice(Prng.mix(script.seed() + 11));
        if (ofData.chance(40)) {
            traits.add(Trait.ALL_TYPES);
        }
        if (ofData.chance(30) && script.setup().hasStores()) {
            traits.add(Trait.LOSES_DISKS);
        }
        // Partitions, requests and publishes wait for the end of a cut too, and so hide a handoff that gives up early.
        boolean onlyWrites = script.isFaultless()
                && script.partitions() == 0
                && script.setup().hasStores();
        if (ofData.chance(50) && (onlyWrites || script.hasFault(Fault.Kind.ISOLATE))) {
            Set<Trait> kept = EnumSet.noneOf(Trait.class);
            kept.addAll(traits);
            kept.removeAll(onlyWrites ? List.of(Trait.REQUESTS, Trait.TOPIC, Trait.CONFIRMS_WRITES) : List.of());
            Script harder = script.with(kept, cutOffLeaver(script, ofData), mishaps);
            if (!harder.isFaultless() && harder.faultAfterVictimStops() > 0 && ofData.chance(30)) {
                harder = withEarlierFault(harder, ofData.between(Script.LONG_SPLIT, 2 * Script.LONG_SPLIT));
            }
            if (!harder.isFaultless() && off.matching(harder, Effect.NOT_DRAWN).isEmpty()) {
                return harder;
            }
        }
        if (dice.chance(50) && script.hasFault(Fault.Kind.PAUSE, Fault.Kind.ISOLATE)) {
            Fault longer =
                    script.fault().lasting(dice.between(Exclusion.OUTAGE + 1, dice.pick(45_000, LONGEST_OUTAGE)));
            Script harder = script.with(traits, longer, mishaps);
            if (off.matching(harder, Effect.NOT_DRAWN).isEmpty()) {
                return harder;
            }
        }
        if (script.hasFault(Fault.Kind.CUT_LINK) && dice.chance(70)) {
            Script harder = withLastingCut(script.with(traits, script.fault(), mishaps), dice);
            if (off.matching(harder, Effect.NOT_DRAWN).isEmpty()) {
                return harder;
            }
        }
        return script.with(traits, script.fault(), mishaps);
    }

    /** Moves the fault to the first replica that is stopped, and ends it late in that replica's shutdown. */
    private static Fault cutOffLeaver(Script script, Dice dice) {
        for (int index = 1; index < script.steps().size(); index++) {
            Step step = script.steps().get(index);
            if (step.action() == Action.STOP) {
                int before = dice.between(0, step.pause());
                int after = dice.between(Exclusion.OUTAGE, Exclusion.OUTAGE_IN_SHUTDOWN);
                return new Fault(Fault.Kind.ISOLATE, dice.pick(step.machines()), -1, index, -before, before + after);
            }
        }
        return script.fault();
    }

    /** Cuts the link between two of the first replicas, early enough to settle before the first operation. */
    private static Script withLastingCut(Script script, Dice dice) {
        int pause = script.steps().get(1).pause() + Script.CUT_SETTLES;
        List<Integer> replicas = new ArrayList<>(script.steps().get(0).machines());
        int victim = replicas.remove(/* index */ dice.between(0, replicas.size() - 1));
        int lasts = dice.between(2 * Script.SHORT_CUT, LONGEST_OUTAGE);
        return withPause(script, new Fault(Fault.Kind.CUT_LINK, victim, dice.pick(replicas), 1, -pause, lasts), pause);
    }

    /** Begins the fault so much earlier, and ends it at the same moment of its step. */
    private static Script withEarlierFault(Script script, int millis) {
        Fault old = script.fault();
        Fault fault = new Fault(
                old.kind(), old.victim(), old.peer(), old.step(), old.offset() - millis, old.lasts() + millis);
        return withPause(script, fault, script.steps().get(old.step()).pause() + millis);
    }

    /** Sets the fault, and the pause before its step. */
    private static Script withPause(Script script, Fault fault, int pause) {
        List<Step> steps = new ArrayList<>(script.steps());
        Step hit = steps.get(fault.step());
        steps.set(fault.step(), new Step(pause, hit.action(), hit.machines()));
        return new Script(
                script.seed(),
                script.seeding(),
                script.traits(),
                script.partitions(),
                script.concurrency(),
                script.burst(),
                script.pace(),
                List.copyOf(steps),
                fault,
                script.setup(),
                script.mishaps(),
                script.waivers());
    }

    private Script script() {
        // A cluster of two never treats a member as flapping.
        int fewest = switch (kind) {
            case FLAPPING, SLOW_MEMBER -> 3;
            case CUT_OFF_HOLDER -> 4;
            default -> 2;
        };
        add(Action.START, newMachines(Math.max(fewest, dice.weighted(8, 6, 1, 1) + 2)));
        Fault fault = addOperationsAndFault();
        Set<Trait> traits = EnumSet.range(Trait.REQUESTS, Trait.JOBS_ONLY_CLOSE);
        traits.removeIf(trait -> dice.chance(50));
        int partitions = dice.pick(0, 8, 64, PartitionSettings.DEFAULT.count());
        int burst = dice.chance(3) && !kind.needsSmallWrites() ? 2_000 : (int) dice.spread(1, 20);
        long seed = dice.nextLong();
        Pace pace = pace(partitions);
        return new Script(
                seed,
                seeding,
                traits,
                partitions,
                dice.pick(1, 1, 4, 64),
                burst,
                pace,
                List.copyOf(steps),
                fault,
                Setup.PLAIN,
                Mishaps.NONE,
                List.of());
    }

    private Fault addOperationsAndFault() {
        if (kind.isOfPlatform()) {
            return addFaultyRollout();
        }
        if (kind == Fault.Kind.FLAPPING) {
            return addScaleDownAfterFlapping();
        }
        for (int left = dice.between(1, 3); left > 0 && steps.size() < ENOUGH_STEPS; left--) {
            addOperation();
        }
        return kind == Fault.Kind.CUT_OFF_HOLDER ? addCutOffHolder() : addFault();
    }

    /** The cut ends before the operations, which could make one of its sides the last replicas. */
    private Fault addCutOffHolder() {
        List<Integer> replicas = steps.get(0).machines();
        int lasts = dice.between(TAKEOVER, Exclusion.OUTAGE);
        return beside(1, -lasts - dice.between(0, 8_000), dice.pick(replicas), dice.pick(replicas), lasts);
    }

    /** Replaces every replica, so that only a handoff or a stopped rollout keeps the data. */
    private Fault addFaultyRollout() {
        List<Integer> replicas = shuffled(Script.replicasAfter(steps));
        switch (dice.between(kind == Fault.Kind.DUPLICATE_NAME ? 1 : 0, 2)) {
            case 0 -> replicas.forEach(this::restart);
            case 1 -> replicas.forEach(this::replace);
            default -> replaceAtOnce(replicas);
        }
        boolean brief = (kind == Fault.Kind.DNS_FAILS || kind == Fault.Kind.DNS_LAGS) && dice.chance(50);
        int lasts = brief ? dice.between(1_000, 20_000) : 2 * Script.ROLLOUT_DEADLINE;
        return beside(1, -1, dice.pick(replicas), -1, lasts);
    }

    private Fault addScaleDownAfterFlapping() {
        List<Integer> replicas = shuffled(Script.replicasAfter(steps));
        add(Action.STOP, replicas.subList(1, replicas.size()));
        int lasts = 3 * Script.FLAP_CYCLE;
        return beside(1, -lasts - dice.between(0, 5_000), replicas.get(0), -1, lasts);
    }

    private void addOperation() {
        List<Integer> replicas = shuffled(Script.replicasAfter(steps));
        List<Integer> allButOne = replicas.subList(1, replicas.size());
        List<Integer> rolled = dice.chance(50) ? replicas : allButOne;
        // A sole seed must keep its name, so most of its rollouts are restarts.
        int restarts = seeding == Seeding.FIRST_REPLICA ? 30 : 3;
        switch (dice.weighted(3, restarts, 1, 1, 2, 2, 1)) {
            case 0 -> rolled.forEach(this::replace);
            case 1 -> (allButOne.isEmpty() ? allButOne : rolled).forEach(this::restart);
            case 2 -> replaceAtOnce(replicas);
            case 3 -> add(Action.START, newMachines(dice.between(1, 3)));
            case 4 -> add(Action.STOP, allButOne.subList(0, Math.min(allButOne.size(), dice.between(1, 4))));
            case 5 -> add(Action.RUN_JOB, newMachines(dice.between(1, 2)));
            default -> add(Action.START_AND_ABORT, newMachines(1));
        }
    }

    private void replace(int replica) {
        add(Action.START, newMachines(1));
        add(Action.STOP, List.of(replica));
    }

    private void replaceAtOnce(List<Integer> replicas) {
        add(Action.START, newMachines(replicas.size()));
        add(Action.STOP, replicas);
    }

    private void restart(int replica) {
        add(Action.STOP, List.of(replica));
        add(Action.START, List.of(replica));
    }

    private void add(Action action, List<Integer> targets) {
        int pause = dice.chance(50) ? (int) dice.spread(1, 2_000) : dice.between(0, 12_000);
        if (!targets.isEmpty()) {
            steps.add(new Step(pause, action, List.copyOf(targets)));
        }
    }

    private List<Integer> newMachines(int count) {
        machines += count;
        return IntStream.range(machines - count, machines).boxed().toList();
    }

    private List<Integer> shuffled(List<Integer> items) {
        List<Integer> result = new ArrayList<>();
        items.forEach(item -> result.add(dice.between(0, result.size()), item));
        return result;
    }

    private Pace pace(int partitions) {
        if (dice.chance(40)) {
            return Pace.INSTANT;
        }
        int count = Math.max(1, partitions);
        return new Pace(
                upTo(50),
                upTo(5_000),
                upTo(20),
                upTo(Math.min(2_000, ALL_LOADS / count)),
                upTo(Exclusion.ALL_RELEASES / count));
    }

    private int upTo(int millis) {
        return dice.chance(30) ? millis : (int) dice.spread(1, millis);
    }

    private Fault addFault() {
        if (kind == Fault.Kind.NONE) {
            return Fault.NONE;
        }
        int step = dice.between(1, steps.size() - 1);
        // The step meets members that are noticing the fault, or the fault hits the step.
        int offset = dice.chance(60) ? -dice.between(0, 8_000) : (int) dice.spread(1, 3_000);
        List<Integer> replicas = Script.replicasAfter(steps.subList(0, step));
        int lasts = switch (kind) {
            case PAUSE, ISOLATE -> dice.chance(50) ? Exclusion.OUTAGE : dice.between(100, Exclusion.OUTAGE);
            case CUT_LINK, PACKET_LOSS -> dice.between(1_000, Script.SHORT_CUT);
            case FULL_STATE, HUNG_DISK, SLOW_MEMBER -> dice.between(12_000, Script.SHORT_CUT);
            default -> 0;
        };
        // A hung disk is worst in a pair, to which the step may add a member.
        boolean early = kind == Fault.Kind.HUNG_DISK && dice.chance(50);
        offset -= early ? Exclusion.OUTAGE : 0;
        return beside(step, offset, dice.pick(replicas), dice.pick(replicas), lasts);
    }

    /** Makes the fault, and lengthens the pause before its step to hold the offset. */
    private Fault beside(int step, int offset, int victim, int peer, int lasts) {
        Step hit = steps.get(step);
        steps.set(step, new Step(Math.max(hit.pause(), -offset), hit.action(), hit.machines()));
        return new Fault(kind, victim, peer, step, offset, lasts);
    }
}
