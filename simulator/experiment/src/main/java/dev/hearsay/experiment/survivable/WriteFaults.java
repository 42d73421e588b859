package dev.hearsay.experiment.survivable;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.experiment.survivable.Script.Fault;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The faults of the write path, in which a member is full, sick or cut off instead of dead, and the writes that meet them. */
final class WriteFaults {
    /** The limit in a run with a full state. The replicas reach it within seconds. */
    static final StateConfig LITTLE_ROOM = StateConfig.DEFAULTS.with(config -> config.maxBytes = 1_000_000);

    /** The writes in flight stay below a tenth of that limit. */
    private static final int BALLAST_BYTES = 2_000;

    private static final int BALLAST_WRITES = 3;
    private static final Duration ROUND = Duration.ofMillis(100);

    /** A write beside a slow member asks the next one after 250 ms, and two disks need 100 ms each. */
    private static final Duration PROMPT = Duration.ofSeconds(1);

    private final World world;
    private final SimulatedClusters clusters;
    private final Ledger ledger;
    private final Fault fault;
    private boolean active;

    WriteFaults(World world) {
        this.world = world;
        this.clusters = world.clusters();
        this.ledger = world.ledger();
        this.fault = world.script().fault();
    }

    /** Begins the script's fault, which must be one of these. */
    void begin() {
        active = true;
        switch (fault.kind()) {
            case FULL_STATE -> eachRound(this::addBallast);
            case HUNG_DISK -> slowDown(Duration.ofMillis(fault.lasts()));
            case SLOW_MEMBER -> slowDown(PROMPT.multipliedBy(2));
            default ->
                serving().filter(replica -> replica.machine() == fault.victim()).forEach(this::cutOffWithLease);
        }
    }

    void end() {
        if (active && fault.kind().needsDisks()) {
            clusters.delaySaves(
                    fault.victim(), Duration.ofMillis(world.script().setup().saveMillis()));
        }
        active = false;
    }

    private void addBallast(Application replica) {
        for (int i = 0; i < BALLAST_WRITES; i++) {
            var _ = write(replica, BALLAST_BYTES);
        }
    }

    /** Demands all writes while the state is still full, and then shrinks the ballast, so that the final round has room. */
    void verifyAndMakeRoom() {
        serving().forEach(replica -> ledger.verifyWrites(replica.machine(), replica.keys()));
        State.SharedMap<String> map = map(serving().findFirst().orElseThrow());
        Map<String, String> shrunk = new TreeMap<>(map.all());
        shrunk.values().removeIf(value -> value.length() < BALLAST_BYTES);
        shrunk.replaceAll((key, value) -> "");
        clusters.await(map.putAll(shrunk), Duration.ofMinutes(1));
    }

    private void slowDown(Duration save) {
        clusters.delaySaves(fault.victim(), save);
        eachRound(replica -> {
            if (replica.machine() != fault.victim()) {
                writeBesideVictim(replica);
            }
        });
    }

    /** The write must complete, and promptly if a healthy replica could take the copy all the time. */
    private void writeBesideVictim(Application replica) {
        List<Application> healthy = new ArrayList<>(replica.livePeers());
        healthy.removeIf(peer -> peer.machine() == fault.victim());
        Duration began = clusters.now();
        var _ = write(replica, 0).whenComplete((done, failure) -> {
            Duration took = clusters.now().minus(began);
            if (failure != null && !replica.isStopping()) {
                ledger.fail(replica.machine(), "a write has failed beside a sick member\n" + failure);
            } else if (took.compareTo(PROMPT) > 0 && healthy.stream().anyMatch(Application::isServing)) {
                ledger.fail(replica.machine(), "a write has waited for a sick member: " + took.toMillis() + " ms");
            }
        });
    }

    private void cutOffWithLease(Application holder) {
        var _ = new LockedIncrements(holder, clusters.cluster(fault.victim()), world.script(), ledger, world.running())
                .increment(() -> {
                    if (active) {
                        clusters.isolate(fault.victim(), fault.peer());
                    }
                });
    }

    private void eachRound(Consumer<Application> action) {
        if (active) {
            serving().forEach(action);
            clusters.after(ROUND, () -> eachRound(action));
        }
    }

    private CompletableFuture<Void> write(Application replica, int bytes) {
        Map<String, String> values = replica.newValues(1, bytes);
        return map(replica).putAll(values).thenRun(() -> ledger.onWritten(replica.machine(), values.keySet()));
    }

    private Stream<Application> serving() {
        return world.running().stream().filter(Application::isServing);
    }

    private State.SharedMap<String> map(Application replica) {
        return clusters.cluster(replica.machine()).state().map(Application.NAME, Codec.TEXT);
    }
}
