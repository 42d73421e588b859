package dev.hearsay.experiment.run;

import dev.hearsay.experiment.scenario.NetworkPlan;
import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.cluster.StoreCopy;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** The cluster of a run, and the state of each member. Every action on it goes through here, and is recorded. */
final class ScenarioCluster {
    final Scenario scenario;
    final Processes processes;
    final Simulation sim;
    final GroundTruth truth;
    final Detections detections;
    final MemberStory story;
    private final List<Incident> faults = new ArrayList<>();

    ScenarioCluster(Scenario scenario, long seed) {
        this.scenario = scenario;
        int members = scenario.members().count();
        this.truth = new GroundTruth(members, scenario.config());
        this.processes = scenario.deployment()
                .<Processes>map(deployment ->
                        new LibraryProcesses(scenario, deployment, seed, member -> kill(only(member), false)))
                .orElseGet(() -> new BareProcesses(scenario, seed, truth));
        this.sim = processes.simulation();
        if (scenario.network().transport() != NetworkPlan.Transport.UDP) {
            sim.tcp().enable(scenario.network().transport() == NetworkPlan.Transport.PROXIED);
        }
        this.detections = new Detections(members, truth, this::believesAlive);
        this.story = new MemberStory("n" + scenario.members().watch());
    }

    static BitSet only(int member) {
        BitSet one = new BitSet();
        one.set(member);
        return one;
    }

    /** Returns the processes of a scenario that runs the library. */
    LibraryProcesses library() {
        return (LibraryProcesses) processes;
    }

    long now() {
        return sim.now().toNanos();
    }

    SimNode node(int index) {
        return sim.node(index);
    }

    private boolean believesAlive(int observer, int subject) {
        var member = node(observer).sees("n" + subject);
        return member != null && member.state().live();
    }

    /** Records an action of the scenario for the result. */
    void note(String text) {
        faults.add(new Incident(now() / 1e9, text));
    }

    boolean hasHadFault() {
        return !faults.isEmpty();
    }

    List<Incident> faults() {
        return List.copyOf(faults);
    }

    /**
     * Applies an action to each of these members that is up, and returns them. The story mentions it for the watched
     * one.
     */
    BitSet toEach(BitSet members, String text, IntConsumer action) {
        BitSet done = new BitSet();
        members.stream().filter(index -> node(index).isUp()).forEach(index -> {
            tell(index, text);
            action.accept(index);
            done.set(index);
        });
        return done;
    }

    void tell(int member, String text) {
        if (member == scenario.members().watch()) {
            story.add(now(), "** " + text);
        }
    }

    /** Returns the members that are up and not paused. */
    Stream<SimNode> running() {
        return sim.nodes().stream().filter(node -> node.isUp() && !node.isPaused());
    }

    /** Ends processes, or takes the power from their machines. Returns those that were up. */
    BitSet kill(BitSet members, boolean power) {
        return toEach(members, power ? "power off" : "crash", index -> {
            processes.kill(index, power);
            truth.down(index);
            detections.gone(index, now());
        });
    }

    /** Makes processes leave, or kills them. Returns those that were up. */
    BitSet stop(BitSet members, boolean leave) {
        return leave ? toEach(members, "leave", processes::leave) : kill(members, false);
    }

    /** Starts processes on the machines that have none. */
    void start(BitSet members, boolean elsewhere) {
        whenDown(members, index -> start(index, elsewhere));
    }

    /** Starts processes on new machines with empty disks, in place of those that have none. */
    void startOnNewMachines(BitSet members) {
        whenDown(members, index -> {
            library().restoreStore(index, StoreCopy.EMPTY);
            start(index, true);
        });
    }

    /** Acts on each machine without a process. With the library it waits for a process that is stopping. */
    void whenDown(BitSet members, IntConsumer action) {
        members.stream().forEach(index -> {
            if (!node(index).isUp()) {
                action.accept(index);
            } else if (processes instanceof LibraryProcesses library) {
                library.afterStop(index, () -> whenDown(only(index), action));
            }
        });
    }

    private void start(int index, boolean elsewhere) {
        tell(index, elsewhere ? "start at another address" : "start");
        truth.up(index, now());
        detections.back(index, now());
        processes.start(index, elsewhere);
    }
}
