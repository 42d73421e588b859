/**
 * Decides when a starting member is ready.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.arrival;

import org.jspecify.annotations.NullMarked;
