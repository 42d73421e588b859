package dev.hearsay.node.feature;

/** What a {@link Step} can fail to hand over. {@link dev.hearsay.api.ShutdownReport} explains the counts. */
public enum Loss {
    WRITES,
    ENTRIES,
    PARTITION_STATES,
    /** A subscriber may miss messages without a gap. */
    MESSAGES
}
