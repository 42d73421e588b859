/**
 * What entries of shared state mean to an application: an immutable map of them that the node's loop publishes and any thread reads, the
 * values in it, and what a listener hears of a change. {@link dev.hearsay.node.state.NodeSharedState} puts it together.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.state;

import org.jspecify.annotations.NullMarked;
