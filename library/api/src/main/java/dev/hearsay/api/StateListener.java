package dev.hearsay.api;

import org.slf4j.LoggerFactory;

/** Hears of changes to the shared state. The member logs and otherwise ignores its exceptions. */
@FunctionalInterface
public interface StateListener {
    /** Called for each change. */
    void onChange(StateChange change);

    /**
     * Called while this member fetches the whole state from another.
     *
     * @param entries how many entries have arrived
     * @param total how many there are
     * @param complete whether the member has everything
     */
    default void onProgress(int entries, int total, boolean complete) {}

    /**
     * Called when this listener was so slow that changes were skipped for later ones of the same keys. It still gets the
     * latest change of each key. The default logs a warning.
     */
    default void onGap(long dropped) {
        LoggerFactory.getLogger(StateListener.class)
                .warn(
                        "the slow watcher {} has skipped {} changes of shared state, but gets the latest of each key",
                        getClass().getName(),
                        dropped);
    }
}
