package dev.hearsay.experiment.survivable;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.lease.Grant;
import dev.hearsay.core.Prng;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.survivable.Script.Fault.Kind;
import dev.hearsay.experiment.survivable.Script.Seeding;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The increments of one process to a number that all replicas share: lock, get, put, release. */
final class LockedIncrements {
    private static final String NAME = "tickets";

    /** A lock also carries all other writes, which would hide their loss if every run had one. */
    private static final int PERCENT_OF_RUNS = 30;

    /** What protects the number in a run. */
    enum Lock {
        NONE,
        LEASE,
        CLAIM;

        /** A lease needs voters of which a majority stays, and a claim needs members that remain connected. */
        static Lock of(Script script) {
            Dice dice = new Dice(Prng.mix(~script.seed()));
            boolean oneCluster = script.seeding() != Seeding.FIRST_REPLICA
                    && !script.fault().kind().isOfPlatform();
            if (!(dice.chance(PERCENT_OF_RUNS) || script.hasFault(Kind.CUT_OFF_HOLDER)) || !oneCluster) {
                return NONE;
            } else if (script.fault().kind().needsDisks()) {
                // While one voter restarts, a write under a lease has to wait for the sick one.
                return CLAIM;
            } else if (lastingReplicas(script).size() >= (script.hasFault(Kind.KILL, Kind.POWER_OFF) ? 3 : 2)) {
                return LEASE;
            }
            return script.hasFault(Kind.NONE, Kind.KILL, Kind.POWER_OFF, Kind.DROP_CONNECTIONS)
                            || script.hasLastingCut()
                    ? CLAIM
                    : NONE;
        }
    }

    private final Application writer;
    private final Cluster cluster;
    private final Ledger ledger;
    private final Collection<Application> running;
    private final Lock lock;

    /** Whether the fault can keep a claim's release from arriving, so that only confirmed writes are safe. */
    private final boolean confirms;

    private final State.SharedMap<String> map;
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    /** @param running a live view of all processes */
    LockedIncrements(
            Application writer, Cluster cluster, Script script, Ledger ledger, Collection<Application> running) {
        this.writer = writer;
        this.cluster = cluster;
        this.ledger = ledger;
        this.running = running;
        this.lock = Lock.of(script);
        this.confirms = lock == Lock.CLAIM
                && !script.allowsNoDisruption()
                && (script.fault().victim() == writer.machine()
                        || (script.hasFault(Kind.CUT_LINK) && script.fault().peer() == writer.machine()));
        this.map = (confirms ? cluster.state().confirmedByAll() : cluster.state()).map(NAME, Codec.TEXT);
    }

    /** Returns the machines that vote; none in a run without leases. */
    static int[] voters(Script script) {
        return Lock.of(script) == Lock.LEASE
                ? lastingReplicas(script).stream()
                        .limit(3)
                        .mapToInt(Integer::intValue)
                        .toArray()
                : new int[0];
    }

    private static List<Integer> lastingReplicas(Script script) {
        return script.steps().get(0).machines().stream()
                .filter(Script.replicasAfter(script.steps())::contains)
                .toList();
    }

    /** Begins an increment, unless one is under way. The process's own shutdown may refuse it. */
    CompletableFuture<Void> increment() {
        return increment(() -> {});
    }

    /** Runs the action between the grant and the read. */
    CompletableFuture<Void> increment(Runnable onGranted) {
        if (lock != Lock.NONE && last.isDone()) {
            CompletableFuture<? extends Grant> granted = lock == Lock.LEASE
                    ? cluster.leases().hold(NAME)
                    : cluster.leases().claim(List.of(NAME));
            last = granted.whenComplete((grant, failure) -> onGranted.run())
                    .thenCompose(this::update)
                    .exceptionallyCompose(failure -> writer.isStopping()
                            ? CompletableFuture.completedFuture(null)
                            : CompletableFuture.failedFuture(failure));
        }
        return last;
    }

    private CompletableFuture<Void> update(Grant grant) {
        if (!grant.isHeld()) {
            return CompletableFuture.completedFuture(null);
        }
        String text = map.get(NAME);
        int read = text == null ? 0 : Integer.parseInt(text);
        ledger.verifyLockedRead(writer.machine(), read);
        return map.put(NAME, String.valueOf(read + 1))
                .thenRun(() -> {
                    if (grant.isHeld() && (!confirms || running.stream().allMatch(writer::lists))) {
                        ledger.onIncremented(read + 1);
                    }
                })
                .whenComplete((done, failure) -> grant.release());
    }
}
