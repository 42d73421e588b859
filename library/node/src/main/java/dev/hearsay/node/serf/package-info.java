/**
 * Serf's layer above memberlist: queries, key management, and votes on a disputed name.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.serf;

import org.jspecify.annotations.NullMarked;
