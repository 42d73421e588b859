package dev.hearsay.node.lease;

import java.util.List;

/**
 * What a caller asks for: a lease, or a claim of distinct names.
 *
 * @param termNanos 0 for a claim
 * @param waits false if the call ends at the first holder that it meets
 */
record LockCall(List<String> names, long termNanos, boolean waits) {
    boolean isLease() {
        return termNanos > 0;
    }
}
