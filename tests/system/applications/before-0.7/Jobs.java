package system;

import dev.hearsay.api.lease.Leases;
import org.jspecify.annotations.NullMarked;

/** A release without {@code withClaims()} runs no jobs. Its members still vote on those of others. */
@NullMarked
final class Jobs {
    private Jobs() {}

    static void start(Leases leases) {}
}
