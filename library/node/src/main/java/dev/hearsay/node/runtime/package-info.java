/**
 * What a driver supplies and publishes: the node's loop and clock, its view of the members, and its figures.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.runtime;

import org.jspecify.annotations.NullMarked;
