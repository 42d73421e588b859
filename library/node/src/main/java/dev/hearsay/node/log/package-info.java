/**
 * Logs a member's start, phases, leases and failed calls, and the changes of its member list.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.log;

import org.jspecify.annotations.NullMarked;
