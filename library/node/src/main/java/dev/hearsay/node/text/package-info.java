/**
 * Reads what people write: addresses, durations, text files and mistyped words.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.text;

import org.jspecify.annotations.NullMarked;
