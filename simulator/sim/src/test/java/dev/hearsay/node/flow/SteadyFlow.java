package dev.hearsay.node.flow;

import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.core.Event;
import dev.hearsay.sim.Latency;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/**
 * A flow of items with 32 bytes, on a fixed schedule with random gaps. One way takes 0.2 to 0.3 ms. An item's time runs from
 * the schedule until the last member has it.
 */
final class SteadyFlow implements AutoCloseable {
    /** The first part of a flow, which is not timed. */
    static final Duration LEAD = ofSeconds(2);

    enum Kind {
        EVENTS,
        WRITES
    }

    enum From {
        ONE,
        ALL
    }

    private static final class Item {
        final long due;
        final BitSet heardBy = new BitSet();
        long lastHeard;

        Item(long due) {
            this.due = due;
        }
    }

    final SimulatedClusters clusters;
    private final Kind kind;
    private final Random random;
    private final List<Item> items = new ArrayList<>();
    private int judged;
    private long timedFrom;
    private long packets;
    private int failedCalls;
    private int suspicions;

    SteadyFlow(Kind kind, SimulatedClustersBuilder builder, long seed) {
        this.kind = kind;
        this.random = new Random(seed);
        this.clusters = builder.seed(seed)
                .network(new Network(Latency.uniform(ofNanos(200_000), ofNanos(300_000)), 0, 0))
                .together()
                .start();
        this.judged = clusters.size();
        for (int i = 0; i < clusters.size(); i++) {
            int member = i;
            Cluster cluster = clusters.cluster(i);
            cluster.state().map("flow", Codec.TEXT).watch((key, _) -> onHeard(member, key));
            cluster.onUserEvent("flow", Codec.TEXT, text -> onHeard(member, text));
        }
        clusters.simulation().listen(new Simulation.Listener() {
            @Override
            public void onEvent(SimNode node, Event event) {
                suspicions += event instanceof Event.MemberSuspected ? 1 : 0;
            }
        });
        clusters.run(ofSeconds(6));
    }

    /** From now on the last member sends nothing, and need not get the items. Returns its index. */
    int excuseLast() {
        return --judged;
    }

    private void onHeard(int member, String text) {
        Item item = items.get(Integer.parseInt(text.trim()));
        if (member < judged) {
            item.heardBy.set(member);
            item.lastHeard = clusters.now().toNanos();
        }
    }

    /** Runs the flow for the {@link #LEAD} and then for the given time, and lets the cluster rest for 3 s. */
    SteadyFlow run(int perSecond, From from, Duration timed) {
        long start = clusters.now().toNanos();
        timedFrom = start + LEAD.toNanos();
        for (long at = gap(perSecond); at < LEAD.plus(timed).toNanos(); at += gap(perSecond)) {
            Cluster sender = clusters.cluster(from == From.ALL ? random.nextInt(judged) : 0);
            int number = items.size();
            items.add(new Item(start + at));
            clusters.after(ofNanos(at), () -> {
                var _ = send(sender, number).whenComplete((_, failure) -> failedCalls += failure == null ? 0 : 1);
            });
        }
        long before = clusters.run(LEAD).simulation().totals().packets();
        packets = clusters.run(timed).simulation().totals().packets() - before;
        clusters.run(ofSeconds(3));
        return this;
    }

    private long gap(int perSecond) {
        return (long) (-StrictMath.log(1 - random.nextDouble()) * 1e9 / perSecond);
    }

    private CompletableFuture<Void> send(Cluster sender, int number) {
        String text = "%-32s".formatted(number);
        return switch (kind) {
            case EVENTS -> sender.event("flow", Codec.TEXT, text);
            case WRITES -> sender.state().map("flow", Codec.TEXT).put(Integer.toString(number), text);
        };
    }

    /** Returns how many items some member lacks. */
    long missed() {
        return items.stream()
                .filter(item -> item.heardBy.cardinality() < judged)
                .count();
    }

    double p99Millis() {
        long[] nanos = items.stream()
                .filter(item -> item.due >= timedFrom)
                .mapToLong(item -> item.lastHeard - item.due)
                .sorted()
                .toArray();
        return nanos[nanos.length * 99 / 100] / 1e6;
    }

    /** Returns the datagrams for each member and timed item. */
    double packetsEach() {
        long timed = items.stream().filter(item -> item.due >= timedFrom).count();
        return (double) packets / timed / clusters.size();
    }

    int failedCalls() {
        return failedCalls;
    }

    int suspicions() {
        return suspicions;
    }

    @Override
    public void close() {
        clusters.close();
    }
}
