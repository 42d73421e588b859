package dev.hearsay.node.state;

import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import java.util.concurrent.atomic.AtomicLong;

/** Calls one state listener, and tells it how many changes it has missed. */
final class StateDelivery {
    /** One call of the listener. */
    @FunctionalInterface
    interface Told {
        void to(StateListener listener);
    }

    /** A change. */
    record Changed(StateChange change) implements Told {
        @Override
        public void to(StateListener listener) {
            listener.onChange(change);
        }
    }

    /** How far this member is in fetching everything. */
    record Progress(int entries, int total, boolean complete) implements Told {
        @Override
        public void to(StateListener listener) {
            listener.onProgress(entries, total, complete);
        }
    }

    private final StateListener listener;
    private final AtomicLong dropped;
    private long told;

    /** @param dropped counts the calls that the listener misses */
    StateDelivery(StateListener listener, AtomicLong dropped) {
        this.listener = listener;
        this.dropped = dropped;
    }

    /**
     * Makes the call, and then reports a gap if there is one. The gap comes second because a change may be dropped
     * during the call. A listener that reads everything again after a gap thus ends with the latest state.
     */
    void tell(Told what) {
        try {
            what.to(listener);
        } finally {
            long all = dropped.get();
            if (all > told) {
                long gap = all - told;
                told = all;
                listener.onGap(gap);
            }
        }
    }
}
