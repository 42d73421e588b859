/**
 * The compression layer of packets and streams, with Go's LZW.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.wire.compression;

import org.jspecify.annotations.NullMarked;
