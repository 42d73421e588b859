package dev.hearsay.experiment.run;

import dev.hearsay.core.Event;
import dev.hearsay.core.Prng;
import dev.hearsay.experiment.scenario.Members;
import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.spread.SharingDelegate;
import dev.hearsay.experiment.workload.Coverage;
import dev.hearsay.gossipsub.sim.Timeline;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.SimulationBuilder;
import dev.hearsay.sim.WireCodec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** Processes that are only the protocol's state machine. The scenario does their joins. */
final class BareProcesses implements Processes, Simulation.Listener {
    /** How long a process that found nobody waits before it tries to join again, as an agent with retry-join does. */
    private static final long RETRY_NANOS = 5_000_000_000L;

    private final Members members;
    private final Simulation sim;
    private final GroundTruth truth;
    private final Timeline schedule = new Timeline();
    private final Prng seeds;

    BareProcesses(Scenario scenario, long seed, GroundTruth truth) {
        this.members = scenario.members();
        this.truth = truth;
        this.seeds = new Prng(Prng.mix(seed + 0x5EED));
        SimulationBuilder builder = Simulation.of(members.count())
                .seed(seed)
                .config(scenario.config())
                .network(scenario.network().base())
                .damage(new WireCodec())
                .delegates(node -> new SharingDelegate(scenario.state()));
        scenario.network().zones(members).ifPresent(builder::zones);
        this.sim = (members.start() == Members.Start.TOGETHER ? builder.warm() : builder).start();
    }

    @Override
    public Simulation simulation() {
        return sim;
    }

    @Override
    public void begin(Coverage coverage) {
        sim.listen(this);
        if (members.start() == Members.Start.JOIN) {
            sim.joinAll();
        }
    }

    @Override
    public void at(long nanos, Runnable action) {
        schedule.after(nanos - schedule.now(), action);
    }

    @Override
    public void runUntil(long nanos) {
        while (schedule.next() <= nanos) {
            sim.run(Duration.ofNanos(schedule.next() - now()));
            while (schedule.step(now())) {
                // All actions of this moment come before the simulation goes on.
            }
        }
        sim.run(Duration.ofNanos(nanos - now()));
    }

    private long now() {
        return sim.now().toNanos();
    }

    @Override
    public void kill(int member, boolean power) {
        if (power) {
            sim.powerOff(member);
        } else {
            sim.crash(member);
        }
    }

    @Override
    public void leave(int member) {
        sim.leave(member);
    }

    @Override
    public void start(int member, boolean elsewhere) {
        if (elsewhere) {
            sim.restartElsewhere(member);
        } else {
            sim.restart(member);
        }
        join(member);
    }

    /**
     * Joins through a random member that has run for a while and has met others, or else through any that runs. Tries again if there
     * is none. Two processes that both look for the cluster would be content with each other.
     */
    private void join(int member) {
        List<SimNode> running = sim.nodes().stream()
                .filter(node -> node.isUp() && node.index() != member)
                .toList();
        List<SimNode> settled = running.stream()
                .filter(node -> truth.upSince(node.index(), now() - RETRY_NANOS))
                .filter(node -> node.members().size() > 1)
                .toList();
        List<SimNode> seedNodes = settled.isEmpty() ? running : settled;
        if (seedNodes.isEmpty()) {
            retry(member);
        } else {
            sim.join(member, seedNodes.get(seeds.below(seedNodes.size())).index());
        }
    }

    @Override
    public void onEvent(SimNode node, Event event) {
        if (event instanceof Event.SeedFailed) {
            retry(node.index());
        }
    }

    private void retry(int member) {
        long since = now();
        at(since + RETRY_NANOS, () -> {
            if (!truth.upSince(member, since)) {
                return;
            }
            if (sim.node(member).members().live() <= 1) {
                join(member);
            } else {
                joinUnknown(sim.node(member));
            }
        });
    }

    /** Others may have joined through a member whose own join has failed. Together they would stay apart from the cluster. */
    private void joinUnknown(SimNode member) {
        sim.nodes().stream()
                .filter(node -> node.isUp() && member.members().find(node.name()) == null)
                .max(Comparator.comparingInt(node -> node.members().live()))
                .ifPresent(seed -> sim.join(member.index(), seed.index()));
    }
}
