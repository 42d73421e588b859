package dev.hearsay.experiment.workload;

import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.StateType;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.PnCount;
import dev.hearsay.experiment.Dice;
import dev.hearsay.sim.InvariantViolation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds to counters and clears them, with additions that race each clear. Every addition to a counter is another power of two, so a
 * value shows exactly which additions it includes. An addition may only go with a clear that has seen it, and never returns.
 */
public final class CountersWorkload implements WorkloadType {
    @Override
    public String key() {
        return "counters";
    }

    @Override
    public Plan read(Keys keys) {
        Duration every = keys.duration("every", Duration.ofSeconds(1));
        double clears = keys.share("clears", 0.1);
        return stage -> new Run(stage, every, clears);
    }

    @Override
    public Map<String, String> draw(Dice dice, long bytesPerSecond) {
        return Map.of("every", dice.pick("300ms", "1s", "3s"), "clears", dice.pick("2%", "10%", "30%"));
    }

    /** A counter and its history. Each mask has a bit for each addition. */
    private static final class Counter {
        /** Leaves room for the carry of an addition that counts twice. */
        static final int ADDITIONS = Long.SIZE - 2;

        final String name;
        final int sign;
        final Map<Instance, Reader> readers = new HashMap<>();
        int additions;

        /** What clears have seen. */
        long clearable;

        /** A process that has stopped showing each addition. */
        final @Nullable Instance[] missedAt = new Instance[ADDITIONS];

        Counter(int number) {
            // The workload shared-data has counters named "counter-N".
            this.name = "tally-" + number;
            this.sign = number % 2 == 0 ? 1 : -1;
        }

        long begun() {
            return (1L << additions) - 1;
        }

        Reader reader(Instance process) {
            return readers.computeIfAbsent(process, any -> new Reader());
        }
    }

    /** What one process has read of a counter. */
    private static final class Reader {
        long shown;
        long gone;

        @Nullable Duration clearedAt;
    }

    private static final class Run implements WorkloadRun {
        /** So many counters are in use at a time. Each lasts through several deploys. */
        private static final int IN_USE = 4;

        private final Stage stage;
        private final Dice dice;
        private final double clears;
        private final Map<String, Counter> byName = new HashMap<>();
        private final List<Counter> counters = new ArrayList<>();

        Run(Stage stage, Duration every, double clears) {
            this.stage = stage;
            this.dice = stage.dice();
            this.clears = clears;
            stage.work(every, this::act);
            Conditions.aroundFaults(stage, () -> stage.atAnyActive(this::act));
        }

        @Override
        public void started(Instance process) {
            State state = process.cluster().state();
            state.watch(new StateListener() {
                @Override
                public void onChange(StateChange change) {
                    Counter counter = change.type() == StateType.COUNTER ? byName.get(change.collection()) : null;
                    if (counter != null) {
                        Bytes before = change.before();
                        if (change.own() && change.after() == null && before != null) {
                            counter.clearable |=
                                    counter.sign * PnCount.of(before).value();
                        }
                        observe(process, counter);
                    }
                }

                @Override
                public void onGap(long dropped) {
                    counters.forEach(counter -> counter.clearable = counter.begun());
                }
            });
            // A ready process continues the shares of an earlier one.
            var _ = process.cluster().ready().thenRun(() -> process.scheduler().execute(() -> add(process, pick())));
        }

        private Counter pick() {
            List<Counter> open = counters.stream()
                    .filter(each -> each.additions < Counter.ADDITIONS)
                    .toList();
            if (open.size() >= IN_USE) {
                return dice.pick(open);
            }
            Counter counter = new Counter(counters.size());
            counters.add(counter);
            byName.put(counter.name, counter);
            return counter;
        }

        private void act(Instance process) {
            Counter counter = pick();
            if (dice.chance((int) Math.round(100 * clears))) {
                clear(process, counter);
                for (int i = 0; i < 2; i++) {
                    stage.after(
                            Duration.ofNanos(1_000 * dice.spread(1, 100_000)),
                            () -> stage.atAnyActive(other -> add(other, counter)));
                }
            } else {
                add(process, counter);
            }
        }

        private void add(Instance process, Counter counter) {
            if (counter.additions == Counter.ADDITIONS || !stage.working()) {
                return;
            }
            long bit = 1L << counter.additions++;
            var _ = shared(process, counter)
                    .add(counter.sign * bit)
                    .thenRun(() -> process.scheduler().execute(() -> {
                        Reader reader = counter.reader(process);
                        reader.shown |= bit & ~reader.gone;
                        observe(process, counter);
                    }));
        }

        private void clear(Instance process, Counter counter) {
            long seen = observe(process, counter);
            counter.clearable |= seen;
            counter.reader(process).clearedAt = stage.now();
            var _ = shared(process, counter)
                    .clear()
                    .thenRun(() -> process.scheduler().execute(() -> {
                        counter.reader(process).gone |= seen;
                        observe(process, counter);
                    }));
        }

        private static State.SharedCounter shared(Instance process, Counter counter) {
            return DataClient.writerOf(process).counter(counter.name);
        }

        /** Reads a counter, and compares it with what the process has read before. */
        private long observe(Instance process, Counter counter) {
            long shown = counter.sign * shared(process, counter).value();
            Reader reader = counter.reader(process);
            if ((shown & ~counter.begun()) != 0) {
                throw violation(process, "it counts what nobody added", counter, shown & ~counter.begun());
            }
            // No tombstone goes before a process has run for the grace.
            boolean forgotten = stage.now().toNanos() >= stage.stateConfig().graceNanos();
            if (reader.gone != 0
                    && stage.owesAtTick(Promise.CLEAR_STAYS, Excuse.FORGOTTEN.when(forgotten))
                    && (shown & reader.gone) != 0) {
                throw violation(process, "a cleared count is back", counter, shown & reader.gone);
            }
            for (long missed = reader.shown & ~shown; missed != 0; missed &= missed - 1) {
                counter.missedAt[Long.numberOfTrailingZeros(missed)] = process;
            }
            reader.gone |= reader.shown & ~shown;
            reader.shown = shown;
            return shown;
        }

        /** A clear sees what arrives between the call and the node's turn, and its watcher may not have lived to tell. */
        @Override
        public void ended(Instance process) {
            Duration since = Conditions.causeOfCallback(stage, process).minusSeconds(1);
            for (Counter counter : counters) {
                Duration clearedAt = counter.reader(process).clearedAt;
                if (clearedAt != null && clearedAt.compareTo(since) >= 0) {
                    counter.clearable = counter.begun();
                }
            }
        }

        @Override
        public void verify() {
            for (Counter counter : counters) {
                long anywhere = 0;
                for (Instance process : stage.instances()) {
                    anywhere |= observe(process, counter);
                }
                for (Instance process : stage.instances()) {
                    long lacking = anywhere & ~counter.reader(process).shown;
                    if (lacking != 0) {
                        throw violation(process, "in the end it differs from another member", counter, lacking);
                    }
                }
                for (int i = 0; i < counter.additions; i++) {
                    stage.checks(Promise.COUNT_STAYS);
                    Instance process = counter.missedAt[i];
                    if (process != null && (counter.clearable & 1L << i) == 0) {
                        throw violation(process, "a count is lost that no clear has seen", counter, 1L << i);
                    }
                }
            }
        }

        private InvariantViolation violation(Instance process, String what, Counter counter, long bits) {
            return stage.violation(
                    process, what + "\naddition " + Long.numberOfTrailingZeros(bits) + " to " + counter.name);
        }
    }
}
