package system;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.LeaseException;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** What both applications do when Hearsay calls them. Each callback waits as for a database, and records itself. */
@NullMarked
final class Callbacks {
    static final String SERVICE = "application";
    /** Whether all partitions are slow to load and save, which needs more than the default concurrency. */
    static final boolean SLOW_DATABASE = Boolean.getBoolean("slowDatabase");

    private static final int SLOW_PARTITIONS = 16;

    private static final boolean JOBS = Boolean.getBoolean("jobs");

    /** The least size of the next state that is released, in bytes. */
    static final AtomicInteger NEXT_STATE = new AtomicInteger();
    /** The size of the largest state that was acquired, in bytes. */
    static final AtomicInteger LARGEST_STATE = new AtomicInteger();

    private Callbacks() {}

    static byte[] echo(Request<byte[]> request) {
        long id = Long.parseLong(Payloads.label(request.payload()));
        History.record("handled", Map.of("id", id));
        awaitDatabase(5, id % 2 == 0 ? 20 : 1000);
        return request.payload();
    }

    static Partitions partitions(Cluster cluster) {
        Partitions.Builder builder = cluster.partitions();
        if (SLOW_DATABASE) {
            builder.concurrency(32);
        }
        return builder.amongService(SERVICE)
                .onAcquire(Callbacks::acquire)
                .onRelease(Callbacks::release)
                .onConflict((older, newer) -> releasedAt(older) >= releasedAt(newer) ? older : newer)
                .onRequest("echo", request -> {
                    awaitDatabase(5, 20);
                    History.record(
                            "handled", Map.of("id", Long.parseLong(request.key()), "partition", request.partition()));
                    return request.payload();
                })
                .build();
    }

    private static void acquire(int partition, byte[] state) {
        History.record(
                "acquired", Map.of("partition", partition, "state", state.length == 0 ? "" : Payloads.label(state)));
        awaitPartition(partition, 50, 200);
        LARGEST_STATE.accumulateAndGet(state.length, Math::max);
    }

    /** Partition 0 has the largest state, and each further one a sixteenth of the one before. */
    private static byte[] release(int partition) {
        awaitPartition(partition, 8, 32);
        String label = History.PROCESS + " at " + History.now();
        int usual = (int) (Integer.getInteger("stateBytes", 0) / Math.pow(16, partition));
        int size = Math.max(usual, NEXT_STATE.getAndSet(0));
        History.record("released", Map.of("partition", partition, "state", label, "size", size));
        return Payloads.of(label, size);
    }

    /** A state is the label of its last release, so two merge to the later one. */
    private static double releasedAt(byte[] state) {
        String label = Payloads.label(state);
        return Double.parseDouble(label.substring(label.lastIndexOf(' ') + 1));
    }

    /**
     * By default, callbacks run one at a time, and the manual allows all releases half of the shutdown timeout. An
     * outage takes up to 8 s of that half, so most partitions get a quick answer: 1,024 releases wait 2.3 s in all.
     */
    private static void awaitPartition(int partition, int minMillis, int maxMillis) {
        if (SLOW_DATABASE || partition < SLOW_PARTITIONS) {
            awaitDatabase(minMillis, maxMillis);
        } else {
            awaitDatabase(1, 3);
        }
    }

    static void subscribeAndStartJobs(Cluster cluster) {
        subscribe(cluster);
        if (JOBS) {
            Jobs.start(cluster.leases());
        }
    }

    private static void subscribe(Cluster cluster) {
        cluster.topic("news").subscribe(new TopicListener<>() {
            @Override
            public void onMessage(TopicMessage<byte[]> message) {
                awaitDatabase(5, 20);
                String session = message.publisher() + "/" + message.session();
                long id = Long.parseLong(Payloads.label(message.payload()));
                History.record(
                        "delivered", Map.of("session", session, "first", message.sequence(), "count", 1, "id", id));
            }

            @Override
            public void onGap(Gap gap) {
                String session = gap.publisher() + "/" + gap.session();
                History.record("delivered", Map.of("session", session, "first", gap.first(), "count", gap.count()));
            }
        });
    }

    /** Returns false if the process is stopped before it is ready. */
    static boolean awaitReady(Cluster cluster) {
        try {
            cluster.ready().join();
        } catch (CompletionException closed) {
            return false;
        }
        return true;
    }

    /** Competes for a lease until the process ends. Returns at once in a pool without voters. */
    static void compete(Leases leases) throws InterruptedException {
        while (!leases.voters().isEmpty()) {
            try (Lease lease = leases.hold("leader").join()) {
                use(lease);
            } catch (CompletionException | IllegalStateException | LeaseException e) {
                History.record("no_lease", Map.of("error", e.toString()));
            }
            Thread.sleep(300);
        }
    }

    /** Reads the clock before {@code isHeld()}, so that a pause cannot lengthen the recorded span. */
    private static void use(Lease lease) throws InterruptedException {
        double since = History.now();
        for (double until = since; lease.isHeld() && until < since + 8; until = History.now()) {
            History.record("held", Map.of("token", lease.token(), "since", since, "until", until));
            Thread.sleep(250);
        }
    }

    static void awaitDatabase(int minMillis, int maxMillis) {
        try {
            Thread.sleep(ThreadLocalRandom.current().nextInt(minMillis, maxMillis + 1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("a callback was interrupted", e);
        }
    }
}
