/**
 * Decides whether another member still runs. Capabilities ask here, and keep only their own patience.
 *
 * <pre>
 *              announces a shutdown             leaves
 *   RUNNING -------------------------&gt; STOPPING ------&gt; ENDED
 *    |   |     announces a restart        |               ^
 *    |   +------------------&gt; RESTARTING  |               | its machine refuses a dial,
 *    |                             |      |               | or a complete list drops it
 *    +-------- is declared failed -+------+--&gt; SILENT ----+
 *
 *   A member that answers again, or a new process with its name, is RUNNING.
 * </pre>
 *
 * A member has ended only on evidence, because a silent member may be paused or cut off. Neither the length of a silence
 * nor a count of members is evidence, and {@code Firewalls} says when a refusal is none. Any capability can ask for a dial, and all subscribers hear of an end or a restart.
 * A newcomer does not list the members that failed before it joined, so older members tell it their <i>absentees</i>: the
 * members that share state and miss pings.
 *
 * <p>{@code Absences} has the rules for when a complete list has dropped a member, and for when a member <i>cannot
 * tell</i> a split from failures. That {@code PossibleSplit} is passed on to newcomers too.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.presence;

import org.jspecify.annotations.NullMarked;
