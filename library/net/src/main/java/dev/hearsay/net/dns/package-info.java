/**
 * Looks names up anew each time. The JVM caches answers for 30 s or for ever, which is too long for a node that waits
 * for others to appear.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.net.dns;

import org.jspecify.annotations.NullMarked;
