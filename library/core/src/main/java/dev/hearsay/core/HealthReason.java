package dev.hearsay.core;

// Not nested in Health: the javadoc of JDK 17 crashes on a public type in a record that it does not document.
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
