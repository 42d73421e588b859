/**
 * The file that keeps a node's shared state across restarts. {@link dev.hearsay.net.store.StoreWriter} writes the
 * loop's changes in batches, on a thread of its own, to an {@link dev.hearsay.net.store.EntryStore}.
 * {@link dev.hearsay.net.store.WriteQueue} makes its decisions.
 * library/net/design/state-file-format.md specifies the file.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.net.store;

import org.jspecify.annotations.NullMarked;
