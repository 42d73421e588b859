/**
 * Joins a cluster through seeds, once or repeatedly.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.join;

import org.jspecify.annotations.NullMarked;
