/** Partition maps: their cost, and joins and leaves beside two data grids. */
@NullMarked
package dev.hearsay.bench.partitions;

import org.jspecify.annotations.NullMarked;
