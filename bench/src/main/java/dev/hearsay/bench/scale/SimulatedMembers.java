package dev.hearsay.bench.scale;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Seeds;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The simulator's prediction: a LAN in which each member has a machine of its own, and computing takes no time. */
final class SimulatedMembers implements Testbed {
    private final int size;
    private final SimulatedClusters sim;
    private final Sightings sightings;
    private final List<Cluster> members = new ArrayList<>();
    private int lastVictim;

    SimulatedMembers(int size) {
        this.size = size;
        this.sim = SimulatedClusters.of(2 * size + Experiment.VICTIMS)
                .seed(1)
                .countStreams()
                .blockingLimit(Duration.ZERO)
                .start();
        this.sightings = new Sightings(size, () -> sim.now().toNanos());
        for (int node = 0; node < sim.size(); node++) {
            sim.crash(node);
        }
    }

    @Override
    public void start(int number) throws IOException {
        Cluster member = sim.restart(number);
        Role role = Role.of(number, size);
        if (role == Role.VICTIM) {
            lastVictim = number;
        } else {
            members.add(member);
            sightings.watch(number, member);
            RunningMembers.add(member);
        }
        if (role == Role.REPLACEMENT) {
            member.pool().seeds(Seeds.of(), List.of(new RunningMembers(number)));
        } else {
            member.seeds(Seeds.of(Testbed.seeds(sim::address)));
        }
    }

    @Override
    public void shutDown(int member) {
        members.remove(sim.cluster(member));
        var _ = sim.cluster(member).shutdown();
    }

    @Override
    public boolean isComplete() {
        return members.stream().allMatch(member -> Testbed.listsAll(member, size));
    }

    @Override
    public double total(Total total) {
        var totals = sim.simulation().totals();
        return switch (total) {
            case PAYLOAD_BYTES -> totals.bytes() + totals.streamBytes();
            case DATAGRAMS -> totals.packets();
            case CPU_NANOS, WIRE_BYTES, PAUSES -> Double.NaN;
        };
    }

    @Override
    public long send(News news, int member, String name) {
        Sightings.send(sim.cluster(member), news, name);
        return now();
    }

    @Override
    public int holders(String write) {
        return Sightings.holders(members, write);
    }

    @Override
    public void hit(Fault fault) {
        switch (fault) {
            case KILL -> sim.crash(lastVictim);
            case STOP -> sim.pause(lastVictim);
        }
    }

    @Override
    public Sightings.Tally seen(String what) {
        return sightings.tally(what);
    }

    @Override
    public long now() {
        return sim.now().toNanos();
    }

    @Override
    public void pass(Duration time) {
        sim.run(time);
    }

    @Override
    public void close() {
        sim.close();
    }
}
