/**
 * Names as the system means them, asked anew each time: the JVM keeps what it found for 30 s, or for ever, which is too long for whoever
 * waits for others to appear.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.net.dns;

import org.jspecify.annotations.NullMarked;
