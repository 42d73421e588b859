/**
 * Anti-entropy: members compare their states and transfer the difference, also at a join and before a leave.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.core.state.exchange;

import org.jspecify.annotations.NullMarked;
