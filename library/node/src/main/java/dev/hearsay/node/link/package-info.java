/**
 * Reliable, ordered links between members, which carry the frames of requests and topics. A driver supplies only a
 * {@link dev.hearsay.node.link.Connection}.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.link;

import org.jspecify.annotations.NullMarked;
