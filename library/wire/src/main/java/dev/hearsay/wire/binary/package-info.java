/**
 * The reader and the writer of Hearsay's own messages and facts, whose layouts are in library/wire/design/wire-format.md. Numbers are
 * big-endian. Byte strings, texts and lists follow their lengths. A later release may append fields.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.wire.binary;

import org.jspecify.annotations.NullMarked;
