package dev.hearsay.api;

/** Hears of changes to the shared state. The node logs and otherwise ignores its exceptions. */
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

    /** Called when this listener was too slow and changes were dropped. Read again what matters. */
    default void onGap(long dropped) {}
}
