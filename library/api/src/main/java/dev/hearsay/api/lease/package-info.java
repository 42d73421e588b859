/**
 * Which one member does a job. Start with {@link dev.hearsay.api.lease.Leases}.
 *
 * <p><b>Public API</b>.
 */
@NullMarked
package dev.hearsay.api.lease;

import org.jspecify.annotations.NullMarked;
