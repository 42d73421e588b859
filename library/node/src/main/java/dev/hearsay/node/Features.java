package dev.hearsay.node;

import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.link.Frame;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.request.Requests;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts a node's features on first use, and calls those that have started, in the order in which they were added. A
 * member that never uses topics thus pays nothing for them. The first use is a look-up, a frame or a fact.
 */
final class Features implements Feature {
    private final FeatureContext context;
    private final List<Slot<?>> slots = new ArrayList<>();
    private volatile Feature[] running = {};

    /** A feature that the node can have. */
    final class Slot<F extends Feature> {
        private final Class<F> type;
        private final Function<FeatureContext, F> factory;
        private boolean startsOnFact;
        private List<Frame.Kind> kinds = List.of();
        private @Nullable Function<F, Links.Receiver> receiver;
        private BiConsumer<FeatureContext, Requests> handlers = (context, requests) -> {};
        private volatile @Nullable F feature;

        private Slot(Class<F> type, Function<FeatureContext, F> factory) {
            this.type = type;
            this.factory = factory;
        }

        /** Starts the feature with the first fact of shared state, so that it misses none. */
        Slot<F> startsOnFact() {
            startsOnFact = true;
            return this;
        }

        /** Gives the feature the frames of these kinds. The first one starts it. */
        Slot<F> receives(Function<F, Links.Receiver> part, Frame.Kind... frames) {
            receiver = part;
            kinds = List.of(frames);
            return this;
        }

        /** Registers handlers of requests that every member answers, even one that does not use the feature itself. */
        Slot<F> answers(BiConsumer<FeatureContext, Requests> registration) {
            handlers = registration;
            return this;
        }

        private F get() {
            F started = feature;
            return started != null ? started : start();
        }

        private F start() {
            synchronized (slots) {
                if (feature == null) {
                    F made = factory.apply(context);
                    // It hears the loop before any other thread can find it.
                    running = slots.stream()
                            .map(slot -> slot == this ? made : slot.feature)
                            .filter(Objects::nonNull)
                            .toArray(Feature[]::new);
                    feature = made;
                }
                return feature;
            }
        }

        private Links.Receiver receiver() {
            return Objects.requireNonNull(receiver).apply(get());
        }
    }

    Features(FeatureContext context) {
        this.context = context;
    }

    /** Adds a feature, before the node begins. */
    <F extends Feature> Slot<F> add(Class<F> type, Function<FeatureContext, F> factory) {
        Slot<F> slot = new Slot<>(type, factory);
        slots.add(slot);
        return slot;
    }

    /** Returns the feature that is or implements the type, and starts it if needed. Any thread. */
    <F> F get(Class<F> type) {
        return type.cast(slot(type).get());
    }

    /** Returns a feature, or null if it has not started. Any thread. */
    <F> @Nullable F started(Class<F> type) {
        return type.cast(slot(type).feature);
    }

    private Slot<?> slot(Class<?> type) {
        for (Slot<?> slot : slots) {
            if (type.isAssignableFrom(slot.type)) {
                return slot;
            }
        }
        throw new UnsupportedOperationException("this cluster has no feature " + type.getName());
    }

    /** Returns the receiver of a kind of frames. */
    Links.Receiver receiver(Frame.Kind kind) {
        return slots.stream()
                .filter(slot -> slot.kinds.contains(kind))
                .findFirst()
                .orElseThrow()
                .receiver();
    }

    /** Registers what all features {@linkplain Slot#answers answer}, and returns the requests. */
    Requests withHandlers(Requests requests) {
        slots.forEach(slot -> slot.handlers.accept(context, requests));
        return requests;
    }

    @Override
    public void onEvents(List<Event> events) {
        for (Feature feature : running) {
            feature.onEvents(events);
        }
    }

    @Override
    public void onFact(EntryId fact) {
        for (Slot<?> slot : slots) {
            Feature feature = slot.startsOnFact ? slot.get() : slot.feature;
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
