package dev.hearsay.api;

/**
 * An application in a cluster of programs on bare memberlist, such as Alertmanager's (memberlist's {@code Delegate}).
 * It hears what the others send, and gives them its state. The applications define the meaning of the bytes.
 *
 * <p>{@code onMessage} and {@code onRemoteState} run one at a time, in order, on the application's executor. A slow
 * delegate delays only itself. Up to {@value #MAX_PENDING_BYTES} bytes wait for it, or fewer in a small heap. Then the member drops and counts the
 * oldest: gossip repeats itself, and the next push/pull brings the whole state again. {@code localState} runs on the
 * member's event loop and must return at once.
 */
public interface Delegate {
    /** How many bytes wait for a slow delegate before the member drops the oldest. */
    long MAX_PENDING_BYTES = 64L << 20;

    /**
     * Called for each user message (memberlist {@code NotifyMsg}). The same message may arrive several times. The member
     * does not pass it on; an application broadcasts what is new to it.
     *
     * @param cluster the member that has received the message
     * @param content belongs to the application
     */
    default void onMessage(MemberlistCluster cluster, byte[] content) {}

    /**
     * Returns this application's state for another member that joins or synchronizes (memberlist {@code LocalState}). At
     * most 20 MiB; empty, the default, for none.
     *
     * @param join whether the exchange is part of a join
     */
    default byte[] localState(boolean join) {
        return new byte[0];
    }

    /**
     * Called with the state of another member, to be merged with the own one (memberlist {@code MergeRemoteState}).
     *
     * @param cluster the member that has received the state
     * @param state belongs to the application
     * @param join whether the exchange was part of a join
     */
    default void onRemoteState(MemberlistCluster cluster, byte[] state, boolean join) {}
}
