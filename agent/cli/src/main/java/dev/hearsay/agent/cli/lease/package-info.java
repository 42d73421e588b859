/** The commands {@code lock} and {@code leases}, and the process that runs under a lock. */
@NullMarked
package dev.hearsay.agent.cli.lease;

import org.jspecify.annotations.NullMarked;
