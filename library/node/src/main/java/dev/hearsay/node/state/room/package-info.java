/**
 * Keeps members that write at the same time from overfilling the state. Start with
 * {@link dev.hearsay.node.state.room.RoomCredit}.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.state.room;

import org.jspecify.annotations.NullMarked;
