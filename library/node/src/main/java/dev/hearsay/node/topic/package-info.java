/**
 * Topics over links, after Leitão, Pereira and Rodrigues, "Epidemic Broadcast Trees" (Plumtree). Start with
 * {@code BroadcastTree}. Everything runs on the node's loop unless it says otherwise.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.topic;

import org.jspecify.annotations.NullMarked;
