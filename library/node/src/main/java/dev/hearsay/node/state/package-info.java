/**
 * Shared state as an application sees it: typed views, listeners, backups, and the way to a driver's store. Start with
 * {@link dev.hearsay.node.state.NodeSharedState}.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.state;

import org.jspecify.annotations.NullMarked;
