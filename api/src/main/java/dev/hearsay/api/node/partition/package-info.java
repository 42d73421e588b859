/** Keeps a node's partition maps current, and moves the state of partitions between members. Internal. */
@NullMarked
package dev.hearsay.api.node.partition;

import org.jspecify.annotations.NullMarked;
