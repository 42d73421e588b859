package dev.hearsay.experiment.workload;

import dev.hearsay.api.Codec;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.State;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that "ready" is true. Each process writes a key at its start. When it becomes ready,
 * it must have the keys that all ready members had at its start. It may found a pool without them only if no
 * ready seed was in reach.
 */
public final class ArrivalWorkload implements WorkloadType {
    @Override
    public String key() {
        return "arrival";
    }

    @Override
    public Plan read(Keys keys) {
        int count = keys.count("keys", 1, 1, 1_000);
        return stage -> new Run(stage, count);
    }

    @Override
    public Map<String, String> draw(Dice dice, long bytesPerSecond) {
        return Map.of("keys", dice.spread(1, 100) + "");
    }

    @Override
    public Set<Kind> favors() {
        return Set.of(Kind.WRONG_KEY);
    }

    private static final class Run implements WorkloadRun {
        private static final Set<Kind> CUTS = Set.of(Kind.CUT, Kind.CUT_LINK, Kind.BLOCK);
        private static final Set<Kind> LATE_TASKS = Set.of(Kind.REJECTED_TASKS, Kind.SLOW_TASKS);

        private final Stage stage;
        private final int keys;

        /** The keys that each process is owed, until it is ready. */
        private final Map<Instance, BitSet> owed = new LinkedHashMap<>();

        private int written;

        Run(Stage stage, int keys) {
            this.stage = stage;
            this.keys = keys;
        }

        @Override
        public void started(Instance process) {
            List<Instance> ready = stage.instances().stream()
                    .filter(each -> each.id() < process.id() && !owed.containsKey(each))
                    .toList();
            BitSet common = new BitSet();
            common.set(0, ready.isEmpty() ? 0 : written);
            ready.forEach(each -> common.and(held(each)));
            owed.put(process, common);
            List<Instance> seeds = ready.stream()
                    .filter(each -> stage.isSeed(each.machine()) && !hasWrongKey(each))
                    .toList();
            for (int i = 0; i < keys; i++) {
                var _ = map(process).put(String.valueOf(written++), "");
            }
            process.cluster().lifecycle().watch(phase -> {
                if (phase == Lifecycle.Phase.READY) {
                    onReady(process, seeds);
                }
            });
        }

        private void onReady(Instance process, List<Instance> seeds) {
            BitSet missing = process.phase() == Instance.Phase.RUNNING ? owed.remove(process) : null;
            BitSet held = held(process);
            // Others may catch up with this process from here on.
            owed.values().forEach(each -> each.and(held));
            if (missing == null || !stage.owes(Promise.READY_IS_TRUE, excuse(process, seeds))) {
                return;
            }
            missing.andNot(held);
            if (hasWrongKey(process) && process.cluster().lifecycle().founded()) {
                throw stage.violation(process, "it is ready although a seed refuses its key");
            } else if (!missing.isEmpty()) {
                throw stage.violation(process, "it is ready without " + missing.cardinality() + " keys of the pool");
            }
        }

        private Excuse excuse(Instance process, List<Instance> seeds) {
            Duration since = process.startedAt();
            if (stage.disturbedSince(since.minus(Conditions.BACKLOG), each -> LATE_TASKS.contains(each.kind()))) {
                return Excuse.RECENT_FAULT;
            } else if (!process.cluster().lifecycle().founded()) {
                return Excuse.NONE;
            }
            return trouble(process, since)
                    .or(Excuse.SPLIT.when(seeds.stream().allMatch(seed -> trouble(seed, since) != Excuse.NONE)));
        }

        private Excuse trouble(Instance process, Duration since) {
            return Conditions.ended(process, process)
                    .or(Excuse.SPLIT.when(!Conditions.spared(stage, process, since, CUTS)))
                    .or(Conditions.between(stage, process, process, since));
        }

        private boolean hasWrongKey(Instance process) {
            return stage.disturbedSince(
                    stage.now(),
                    each -> each.kind() == Kind.WRONG_KEY
                            && each.until() == null
                            && each.machines().contains(process.machine()));
        }

        private BitSet held(Instance process) {
            BitSet held = new BitSet();
            State.SharedMap<String> map = map(process);
            for (int key = 0; key < written; key++) {
                held.set(key, map.get(String.valueOf(key)) != null);
            }
            return held;
        }

        private static State.SharedMap<String> map(Instance process) {
            return process.cluster().state().map("arrival", Codec.TEXT);
        }

        @Override
        public void ended(Instance process) {
            owed.remove(process);
        }

        @Override
        public void verify() {
            for (Instance process : stage.active()) {
                stage.checks(Promise.MEMBER_GETS_READY);
                Lifecycle lifecycle = process.cluster().lifecycle();
                if (lifecycle.phase().arriving()) {
                    throw stage.violation(process, "it never becomes ready\n" + lifecycle.reason());
                }
            }
        }
    }
}
