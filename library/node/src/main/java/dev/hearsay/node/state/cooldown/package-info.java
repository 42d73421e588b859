/**
 * Cooldowns: entries whose reads and writes wait for a quorum.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.state.cooldown;

import org.jspecify.annotations.NullMarked;
