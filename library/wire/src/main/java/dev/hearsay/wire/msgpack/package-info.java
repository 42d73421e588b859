/**
 * Reads and writes the MessagePack that memberlist and Serf use.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.wire.msgpack;

import org.jspecify.annotations.NullMarked;
