package dev.hearsay.node.state.watch;

import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.EntryId;
import org.jspecify.annotations.Nullable;

/** One call of a {@link StateListener}. */
sealed interface StateNews {
    void tell(StateListener listener);

    /** Returns what it is about. Later news about the same subject outdates it. */
    EntryId subject();

    /**
     * A change.
     *
     * @param owner whose share of a counter or value of a register has changed; 0 for other types
     */
    record Changed(StateChange change, long owner) implements StateNews {
        @Override
        public void tell(StateListener listener) {
            listener.onChange(change);
        }

        @Override
        public EntryId subject() {
            return new EntryId(change.type().kind(), change.collection(), change.key(), owner);
        }

        Changed withBefore(@Nullable Bytes before) {
            return new Changed(
                    new StateChange(
                            change.type(),
                            change.collection(),
                            change.key(),
                            before,
                            change.after(),
                            change.written(),
                            change.own()),
                    owner);
        }
    }

    /** A new watcher's first news. It reads a snapshot on the watcher's thread, so it neither holds up the loop nor fills a queue. */
    record Contents(Runnable delivery) implements StateNews {
        @Override
        public void tell(StateListener listener) {
            delivery.run();
        }

        @Override
        public EntryId subject() {
            return EntryId.first(0, "contents");
        }
    }

    /** How far this member is in fetching everything. */
    record Progress(int entries, int total, boolean complete) implements StateNews {
        private static final EntryId NO_ENTRY = EntryId.first(0, "");

        @Override
        public void tell(StateListener listener) {
            listener.onProgress(entries, total, complete);
        }

        @Override
        public EntryId subject() {
            return NO_ENTRY;
        }
    }
}
