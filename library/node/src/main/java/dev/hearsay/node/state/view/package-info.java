/**
 * What readers see of the entries: values, sizes of collections, and keys as text.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.state.view;

import org.jspecify.annotations.NullMarked;
