package dev.hearsay.core;

/** The cause of a health score. */
public enum HealthReason {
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
