/**
 * What the node's capabilities are given.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.feature;

import org.jspecify.annotations.NullMarked;
