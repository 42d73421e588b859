/**
 * Reads and renews certificates, and decides which peers they admit. Start with {@link dev.hearsay.net.tls.Credentials}.
 * The JDK does all cryptography and validates the chains.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.net.tls;

import org.jspecify.annotations.NullMarked;
