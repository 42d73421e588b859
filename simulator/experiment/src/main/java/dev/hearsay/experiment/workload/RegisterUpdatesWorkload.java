package dev.hearsay.experiment.workload;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.StateType;
import dev.hearsay.experiment.Dice;
import dev.hearsay.sim.InvariantViolation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps grow-only sets in registers, as an application keeps a CRDT of its own. Each update merges the values that it has read,
 * and adds its number. Some decide slowly, and write at another member. No process may ever stop reading a number.
 */
public final class RegisterUpdatesWorkload implements WorkloadType {
    @Override
    public String key() {
        return "register-updates";
    }

    @Override
    public Plan read(Keys keys) {
        Duration every = keys.duration("every", Duration.ofSeconds(1));
        Duration decision = keys.duration("decision", Duration.ofSeconds(1));
        return stage -> new Run(stage, every, decision);
    }

    @Override
    public Map<String, String> draw(Dice dice, long bytesPerSecond) {
        return Map.of("every", dice.pick("500ms", "1s", "3s"), "decision", dice.pick("5ms", "1s", "10s"));
    }

    /** A register, and the numbers that each process has read in it. */
    private static final class Register {
        final String name;
        final Map<Instance, BitSet> read = new HashMap<>();
        int updates;

        Register(int number) {
            this.name = "updated-" + number;
        }

        BitSet readBy(Instance process) {
            return read.computeIfAbsent(process, any -> new BitSet());
        }
    }

    private static final class Run implements WorkloadRun {
        private static final Codec<BitSet> BITS = Codec.of(BitSet::toByteArray, BitSet::valueOf);

        /** After so many updates the next register follows, which keeps the values short. */
        private static final int UPDATES = 200;

        private final Stage stage;
        private final Dice dice;
        private final Duration decision;
        private final List<Register> registers = new ArrayList<>(List.of(new Register(0)));

        Run(Stage stage, Duration every, Duration decision) {
            this.stage = stage;
            this.dice = stage.dice();
            this.decision = decision;
            stage.work(every, this::race);
            stage.atArrival(this::act);
            Conditions.aroundFaults(stage, () -> stage.atAnyActive(this::race));
        }

        @Override
        public void started(Instance process) {
            process.cluster().state().watch(new StateListener() {
                @Override
                public void onChange(StateChange change) {
                    for (Register register : registers) {
                        if (change.type() == StateType.REGISTER && register.name.equals(change.collection())) {
                            observe(process, register);
                        }
                    }
                }

                // The register is read at the next change anyway.
                @Override
                public void onGap(long dropped) {}
            });
        }

        private void race(Instance process) {
            act(process);
            stage.after(Duration.ofNanos(1_000 * dice.spread(1, 100_000)), () -> stage.atAnyActive(this::act));
        }

        private void act(Instance process) {
            if (registers.get(registers.size() - 1).updates == UPDATES) {
                registers.add(new Register(registers.size()));
            }
            Register register = registers.get(registers.size() - 1);
            int number = register.updates++;
            if (dice.chance(60)) {
                List<BitSet> given = new ArrayList<>();
                var updated = shared(process, register).update(values -> {
                    given.addAll(values);
                    return with(number, values);
                });
                expect(process, register, number, given, updated);
                return;
            }
            State.RegisterValues<BitSet> read = shared(process, register).read();
            stage.after(
                    decision,
                    () -> stage.atAnyActive(writer -> {
                        if (stage.working()) {
                            var replaced =
                                    shared(writer, register).replace(read.context(), with(number, read.values()));
                            expect(
                                    writer,
                                    register,
                                    number,
                                    writer.equals(process) ? read.values() : List.of(),
                                    replaced);
                        }
                    }));
        }

        /** When the write completes, its process must read its number, and none of the values that it has replaced. */
        private void expect(
                Instance process, Register register, int number, List<BitSet> replaced, CompletableFuture<?> write) {
            // On the scheduler, because a future would swallow what the checks throw.
            var _ = write.thenRun(() -> process.scheduler().execute(() -> {
                register.readBy(process).set(number);
                observe(process, register);
                // No tombstone goes before a process has run for the grace.
                if (stage.now().toNanos() < stage.stateConfig().graceNanos()
                        && shared(process, register).values().stream().anyMatch(replaced::contains)) {
                    throw violation(process, "an update has kept a value that it has read", register, number);
                }
            }));
        }

        private static BitSet with(int number, List<BitSet> values) {
            BitSet next = merged(values);
            next.set(number);
            return next;
        }

        private static BitSet merged(List<BitSet> values) {
            BitSet all = new BitSet();
            values.forEach(all::or);
            return all;
        }

        private static State.SharedRegister<BitSet> shared(Instance process, Register register) {
            return DataClient.writerOf(process).register(register.name, BITS);
        }

        private void observe(Instance process, Register register) {
            BitSet shown = merged(shared(process, register).values());
            stage.checks(Promise.UPDATE_STAYS);
            demand(register.readBy(process), shown, process, register, "an update is lost");
            register.read.put(process, shown);
        }

        private void demand(BitSet owed, BitSet shown, Instance process, Register register, String otherwise) {
            BitSet lacking = (BitSet) owed.clone();
            lacking.andNot(shown);
            if (!lacking.isEmpty()) {
                throw violation(process, otherwise, register, lacking.nextSetBit(0));
            }
        }

        @Override
        public void verify() {
            List<Instance> running = stage.instances();
            for (Register register : registers) {
                running.forEach(process -> observe(process, register));
                BitSet anywhere = merged(running.stream().map(register::readBy).toList());
                for (Instance process : running) {
                    demand(
                            anywhere,
                            register.readBy(process),
                            process,
                            register,
                            "in the end it lacks an update that another member reads");
                }
            }
        }

        private InvariantViolation violation(Instance process, String what, Register register, int number) {
            return stage.violation(process, what + "\nupdate " + number + " of " + register.name);
        }
    }
}
