/**
 * The way to a driver's store, and the warnings about what is kept. Start with {@link dev.hearsay.node.state.store.StateStore}.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.state.store;

import org.jspecify.annotations.NullMarked;
