/**
 * Serf's user events: what one member tells everybody, ordered by Lamport time, heard once.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.core.event;

import org.jspecify.annotations.NullMarked;
