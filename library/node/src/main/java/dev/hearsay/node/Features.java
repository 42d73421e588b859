package dev.hearsay.node;

import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.HandsOver;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts a node's features on first use, and calls those that have started, in the order of the {@link FeatureList}. A
 * member that never uses topics thus pays nothing for them. The first use is a look-up, a frame or a fact.
 */
final class Features implements Feature {
    private static final FeatureList.Id[] IDS = FeatureList.Id.values();

    private final FeatureList list;
    private final AtomicReferenceArray<@Nullable Feature> started = new AtomicReferenceArray<>(IDS.length);
    private volatile Feature[] running = {};

    Features(FeatureList list) {
        this.list = list;
    }

    /** Returns the feature that is or implements the type, and starts it if needed. Any thread. */
    <F> F get(Class<F> type) {
        return type.cast(get(idOf(type)));
    }

    /** Returns a feature, or null if it has not started. Any thread. */
    <F> @Nullable F started(Class<F> type) {
        return type.cast(started.get(idOf(type).ordinal()));
    }

    private static FeatureList.Id idOf(Class<?> type) {
        for (FeatureList.Id id : IDS) {
            if (type.isAssignableFrom(id.type)) {
                return id;
            }
        }
        throw new UnsupportedOperationException("this cluster has no feature " + type.getName());
    }

    private Feature get(FeatureList.Id id) {
        Feature feature = started.get(id.ordinal());
        return feature != null ? feature : start(id);
    }

    private synchronized Feature start(FeatureList.Id id) {
        Feature feature = started.get(id.ordinal());
        if (feature == null) {
            feature = list.make(id, this);
            List<Feature> all = new ArrayList<>();
            for (FeatureList.Id each : IDS) {
                Feature next = each == id ? feature : started.get(each.ordinal());
                if (next != null) {
                    all.add(next);
                }
            }
            // It hears the loop before any other thread can find it.
            running = all.toArray(new Feature[0]);
            started.set(id.ordinal(), feature);
        }
        return feature;
    }

    @Override
    public void onEvents(List<Event> events) {
        // No feature reads user events, and listeners must not wait for each feature to skip one.
        if (events.size() == 1 && events.get(0) instanceof Event.UserEvent) {
            return;
        }
        for (Feature feature : running) {
            feature.onEvents(events);
        }
    }

    @Override
    public void onFact(EntryId fact) {
        for (FeatureList.Id id : IDS) {
            // Services start with the first fact, so that they miss none.
            Feature feature = id == FeatureList.Id.SERVICES ? get(id) : started.get(id.ordinal());
            if (feature != null) {
                feature.onFact(fact);
            }
        }
    }

    @Override
    public void onReservedEntry(Entry entry) {
        for (Feature feature : running) {
            feature.onReservedEntry(entry);
        }
    }

    @Override
    public void onTurnEnd() {
        for (Feature feature : running) {
            feature.onTurnEnd();
        }
    }

    @Override
    public void examine(Checkup checkup) {
        for (Feature feature : running) {
            feature.examine(checkup);
        }
    }

    @Override
    public void addFigures(Map<String, Object> figures) {
        for (Feature feature : running) {
            feature.addFigures(figures);
        }
    }

    @Override
    public CompletableFuture<Void> stop() {
        return CompletableFuture.allOf(
                Arrays.stream(running).map(Features::stop).toArray(CompletableFuture<?>[]::new));
    }

    private static CompletableFuture<Void> stop(Feature feature) {
        try {
            return feature.stop();
        } catch (RejectedExecutionException e) {
            // The loop has died, and the feature's timers and connections with it.
            return CompletableFuture.completedFuture(null);
        }
    }

    /** Returns the started features that take part in a leave. */
    Stream<HandsOver> handing() {
        return Arrays.stream(running).filter(HandsOver.class::isInstance).map(HandsOver.class::cast);
    }
}
