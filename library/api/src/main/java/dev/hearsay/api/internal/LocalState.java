package dev.hearsay.api.internal;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.State;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.StateView;
import java.util.Objects;

/**
 * What a member has of the shared state so far, for the parts of Hearsay that run while it joins. They must not take a
 * missing entry for an answer. Any thread.
 */
public interface LocalState {
    /** Returns a member's copy. For a wrapper that hides the member's features, that is what {@link State} shows. */
    static LocalState of(Cluster cluster) {
        try {
            return Objects.requireNonNullElseGet(cluster.feature(LocalState.class), () -> new OfWrapper(cluster));
        } catch (UnsupportedOperationException wrapper) {
            return new OfWrapper(cluster);
        }
    }

    /** Returns whether reads of {@link State} and of services have an answer. */
    boolean isReadable();

    /** Like {@link State#snapshot}, but it neither waits nor throws. */
    StateView snapshot();

    /** Like {@link State#watch}, but the listener hears each change at once. */
    Cluster.Subscription watch(StateListener listener);

    /** See {@link #of}. */
    record OfWrapper(Cluster cluster) implements LocalState {
        @Override
        public boolean isReadable() {
            return true;
        }

        @Override
        public StateView snapshot() {
            return cluster.state().snapshot();
        }

        @Override
        public Cluster.Subscription watch(StateListener listener) {
            return cluster.state().watch(listener);
        }
    }
}
