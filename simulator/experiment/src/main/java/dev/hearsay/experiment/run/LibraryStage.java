package dev.hearsay.experiment.run;

import dev.hearsay.core.Config;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.scenario.Fault;
import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.workload.Coverage;
import dev.hearsay.experiment.workload.Disturbance;
import dev.hearsay.experiment.workload.Excuse;
import dev.hearsay.experiment.workload.Instance;
import dev.hearsay.experiment.workload.Promise;
import dev.hearsay.experiment.workload.Stage;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.Network;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What one workload sees of a run. */
record LibraryStage(Scenario scenario, LibraryProcesses processes, Duration workUntil, Dice dice, Coverage coverage)
        implements Stage {

    @Override
    public int machines() {
        return scenario.members().count();
    }

    @Override
    public boolean alone() {
        return scenario.deployment().orElseThrow().workloads().size() == 1;
    }

    @Override
    public boolean isSeed(int machine) {
        return processes.isSeed(machine);
    }

    @Override
    public Config config() {
        return scenario.config();
    }

    @Override
    public StateConfig stateConfig() {
        return scenario.state();
    }

    @Override
    public Network network() {
        return scenario.network().base();
    }

    @Override
    public Duration now() {
        return processes.fixture.now();
    }

    @Override
    public List<Instance> instances() {
        return processes.instances();
    }

    @Override
    public void after(Duration delay, Runnable action) {
        processes.fixture.after(delay, action);
    }

    @Override
    public void atArrival(Consumer<Instance> action) {
        processes.atArrival(instance -> {
            if (working() && instance.isActive()) {
                action.accept(instance);
            }
        });
    }

    @Override
    public List<Duration> faultTimes() {
        SortedSet<Duration> times = new TreeSet<>();
        for (Fault fault : scenario.faults()) {
            for (Duration at : fault.when().beginnings()) {
                times.add(at);
                times.add(at.plus(fault.when().lasting()));
            }
        }
        return List.copyOf(times);
    }

    @Override
    public List<Disturbance> disturbances() {
        return processes.disturbances();
    }

    @Override
    public boolean settledSince(Duration time) {
        return processes.settledSince(time);
    }

    @Override
    public boolean isDue(Promise promise, Duration began) {
        return settledSince(began) || coverage.isDemanded(promise, began);
    }

    @Override
    public boolean connected(int one, int other) {
        return processes.fixture.connected(one, other);
    }

    @Override
    public InvariantViolation violation(@Nullable Instance at, String what) {
        return processes.fixture.violation(at == null ? -1 : at.machine(), what);
    }

    @Override
    public boolean connectedSince(int one, int other, Duration time) {
        return processes.contacts.connectedSince(one, other, time);
    }

    @Override
    public boolean listsSince(Instance viewer, Instance other, Duration time) {
        return processes.contacts.listsSince((LibraryInstance) viewer, (LibraryInstance) other, time);
    }

    @Override
    public boolean owes(Promise promise, Excuse excuse) {
        if (!processes.disturbances().isEmpty()) {
            coverage.count(promise, excuse);
        }
        return excuse == Excuse.NONE || coverage.isDemanded(promise, now());
    }
}
