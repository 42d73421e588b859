/**
 * Failure detection: SWIM's probing, heartbeats, and streams that break when a process dies.
 *
 * <p>A detector gives nobody up. It reports what it sees to {@link dev.hearsay.core.membership.Suspicions}, which
 * accuses, confirms and gives up in the same way for all detectors. References: SWIM (Das, Gupta, Motivala, DSN 2002,
 * sections 3 and 4.3), Lifeguard (Dadgar, Phillips, Currey, 2018, section IV).
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.core.detector;

import org.jspecify.annotations.NullMarked;
