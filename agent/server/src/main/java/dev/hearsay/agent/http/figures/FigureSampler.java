package dev.hearsay.agent.http.figures;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.node.runtime.Reading;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns the node's readings into samples, and keeps the last {@value #KEPT} in memory. It records without a client too, so
 * that a page opened after a fault shows what led to it.
 *
 * <p>Thread-safe. The node's loop takes this object's lock, so nothing calls the cluster or the listener under it.
 */
public final class FigureSampler implements Cluster.Listener {
    /** How many samples are kept: a quarter of an hour. The oldest goes first. */
    public static final int KEPT = 900;
    /** How often one is taken, in seconds. */
    public static final int INTERVAL_SECONDS = 1;

    private final Cluster cluster;
    private final Consumer<Supplier<FigureSample>> listener;
    private final Deque<RawSample> kept = new ArrayDeque<>();
    private final Map<MemberEvent.Kind, Integer> heard = new EnumMap<>(MemberEvent.Kind.class);
    private @Nullable Reading before;

    /**
     * Creates an empty sampler.
     *
     * @param listener is told of each sample on the node's loop, and must not block
     */
    public FigureSampler(Cluster cluster, Consumer<Supplier<FigureSample>> listener) {
        this.cluster = cluster;
        this.listener = listener;
    }

    /** Returns the newest samples, the oldest of them first. */
    public List<FigureSample> newest(int most) {
        List<RawSample> all;
        synchronized (this) {
            all = List.copyOf(kept);
        }
        return all.stream()
                .skip(Math.max(0, all.size() - most))
                .map(RawSample::get)
                .toList();
    }

    /** Returns the upper bounds of the propagation's buckets, in seconds; none without shared state. */
    public List<Double> boundsSeconds() {
        try {
            return cluster.state().propagation().boundsMillis().stream()
                    .map(bound -> bound / 1000.0)
                    .toList();
        } catch (IllegalStateException e) {
            return List.of();
        }
    }

    @Override
    public synchronized void onEvent(MemberEvent event) {
        heard.merge(event.kind(), 1, Integer::sum);
    }

    /** Ends a sample and begins the next. One thread at a time. */
    public void onReading(Reading reading) {
        if (before != null) {
            listener.accept(keep(before, reading));
        }
        before = reading;
    }

    private synchronized RawSample keep(Reading from, Reading to) {
        RawSample sample = new RawSample(from, to, heard.isEmpty() ? Map.of() : new EnumMap<>(heard));
        heard.clear();
        kept.addLast(sample);
        if (kept.size() > KEPT) {
            kept.removeFirst();
        }
        return sample;
    }
}
