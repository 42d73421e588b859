package dev.hearsay.api.internal;

/** Tells a framework whether the member runs entities or partitions, so that the process has work although no thread shows it. */
public interface OwnedKeys {
    /** Returns whether entities, or partitions with callbacks, are open. Those that only send do not count. Any thread. */
    boolean hasOwner();
}
