/**
 * Brings entries to a quorum of other members. Start with {@link dev.hearsay.node.state.confirm.Confirmations}.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.state.confirm;

import org.jspecify.annotations.NullMarked;
