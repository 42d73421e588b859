package dev.hearsay.core;

/**
 * Explains a node's local health score.
 *
 * @param reason the present cause of the score
 * @param worstLagNanos the worst lag in the last minute; 0 if none was measured
 * @param lastPauseNanos the length of the node's last pause; 0 if it never paused
 * @param lastCollectionNanos how much of that was garbage collection
 */
public record Health(Reason reason, long worstLagNanos, long lastPauseNanos, long lastCollectionNanos) {

    /** The cause of a health score. */
    public enum Reason {
        /** The score is 0. */
        HEALTHY,
        /** Probes failed, helpers stayed silent, or others accused this node: Lifeguard's inference. */
        PROBES,
        /** This node ran late: measured. */
        LAG,
        /** This node ran late, and mostly because of garbage collection: measured. */
        COLLECTION,
        /** Packets wait because the kernel takes no more: measured. */
        UNSENT
    }
}
