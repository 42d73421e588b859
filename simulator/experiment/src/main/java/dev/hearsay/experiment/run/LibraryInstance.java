package dev.hearsay.experiment.run;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.DeferredJoin;
import dev.hearsay.experiment.workload.Instance;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.wire.Trailer;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/** One process of a scenario that runs the library. */
final class LibraryInstance implements Instance {
    /** What the scenario does when the process has ended. */
    final List<Runnable> afterExit = new ArrayList<>();

    /** The id that its node announces. */
    final int process;

    Phase phase = Phase.RUNNING;

    private final SimulatedClusters fixture;
    private final int machine;
    private final int id;
    private final boolean keptStore;
    private final boolean lostUnsavedChanges;
    private final Duration startedAt;
    private final Cluster cluster;
    private final ScheduledExecutorService scheduler;

    /** Stands for the process that has just started on that machine. */
    LibraryInstance(SimulatedClusters fixture, int machine, int id, boolean keptStore, boolean lostUnsavedChanges) {
        this.lostUnsavedChanges = lostUnsavedChanges;
        this.keptStore = keptStore;
        this.fixture = fixture;
        this.machine = machine;
        this.id = id;
        this.startedAt = fixture.now();
        this.cluster = fixture.cluster(machine);
        this.process = Trailer.process(cluster.self().meta());
        this.scheduler = fixture.scheduler(machine);
        // The checkers also judge what a member holds while it joins.
        cluster.feature(DeferredJoin.class).allowEarlyReads();
    }

    @Override
    public int machine() {
        return machine;
    }

    @Override
    public String name() {
        return fixture.name(machine);
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public Duration startedAt() {
        return startedAt;
    }

    @Override
    public boolean keptStore() {
        return keptStore;
    }

    @Override
    public boolean lostUnsavedChanges() {
        return lostUnsavedChanges;
    }

    @Override
    public Phase phase() {
        return phase;
    }

    @Override
    public boolean isPaused() {
        return isUp() && fixture.simulation().node(machine).isPaused();
    }

    @Override
    public Cluster cluster() {
        return cluster;
    }

    @Override
    public ScheduledExecutorService scheduler() {
        return scheduler;
    }

    @Override
    public Clock clock() {
        return fixture.clock(machine);
    }

    @Override
    public long nanoTime() {
        return fixture.nanoTime(machine);
    }

    @Override
    public String toString() {
        return name();
    }
}
