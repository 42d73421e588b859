/**
 * The library's own threads for callbacks. {@link dev.hearsay.node.callback} shows a callback's whole way.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.net.callback;

import org.jspecify.annotations.NullMarked;
