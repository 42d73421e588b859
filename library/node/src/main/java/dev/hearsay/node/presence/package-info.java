/**
 * Decides whether another member still runs. Capabilities ask here, and keep only their own patience.
 *
 * <pre>
 *              announces a shutdown             leaves
 *   RUNNING -------------------------&gt; STOPPING ------&gt; ENDED
 *    |   |     announces a restart        |               ^
 *    |   +------------------&gt; RESTARTING  |               | misses pings, and its
 *    |                             |      |               | machine refuses a dial
 *    +-------- is declared failed -+------+--&gt; SILENT ----+
 *
 *   A member that answers again, or a new process with its name, is RUNNING.
 * </pre>
 *
 * A member has ended only on evidence, because a silent member may be paused or cut off. Any capability can ask for a
 * dial, and all subscribers hear of a refusal. A newcomer does not list the members that failed before it joined, so older
 * members tell it their <i>absentees</i>: the members that share state, miss pings, and are expected back. The cluster
 * stops expecting a member once it has had its former size again for 30 s, unless the seeds show signs of a split.
 *
 * <p>A member that has just lost at least half of its cluster <i>cannot tell</i> whether the others run. {@code Isolation}
 * has that rule.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.presence;

import org.jspecify.annotations.NullMarked;
