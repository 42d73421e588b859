/**
 * Keeps a node's partition maps current, and moves the state of partitions between members.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.partition;

import org.jspecify.annotations.NullMarked;
