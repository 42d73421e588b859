/** Partitions under a rolling update, in the simulator. */
@NullMarked
package dev.hearsay.bench.partitions;

import org.jspecify.annotations.NullMarked;
