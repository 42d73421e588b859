/**
 * Turns changes of entries into the calls of watchers. Start with {@link dev.hearsay.node.state.watch.StateWatchers}.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.state.watch;

import org.jspecify.annotations.NullMarked;
