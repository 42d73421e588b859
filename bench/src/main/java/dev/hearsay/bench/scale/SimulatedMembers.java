package dev.hearsay.bench.scale;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Seeds;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;

/** The simulator's prediction: a LAN in which each member has a machine of its own, and computing takes no time. */
final class SimulatedMembers implements Testbed {
    private final int size;
    private final SimulatedClusters sim;
    private final Sightings sightings;
    private int lastVictim;

    SimulatedMembers(int size) {
        this.size = size;
        this.sim = SimulatedClusters.of(size + Experiment.VICTIMS)
                .seed(1)
                .countStreams()
                .blockingLimit(Duration.ZERO)
                .start();
        this.sightings = new Sightings(size, () -> sim.now().toNanos());
    }

    @Override
    public void start() {
        for (int node = 0; node < sim.size(); node++) {
            sim.crash(node);
        }
        for (int node = 0; node < size; node++) {
            int member = node;
            sim.after(Duration.ofNanos(Testbed.startsAfter(member, size)), () -> sightings.watch(member, join(member)));
        }
        sim.run(START);
    }

    private Cluster join(int number) {
        Cluster member = sim.restart(number);
        member.seeds(Seeds.of(Testbed.seeds(Testbed::name)));
        return member;
    }

    @Override
    public boolean isComplete() {
        return sim.simulation().nodes(0, size).stream()
                .allMatch(node -> node.members().live() == size);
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
    public void startVictim(int victim) {
        lastVictim = victim;
        join(victim);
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
