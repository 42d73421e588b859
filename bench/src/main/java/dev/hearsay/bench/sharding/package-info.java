/** A sharded cart service whose callbacks wait for a database, in real processes. */
@NullMarked
package dev.hearsay.bench.sharding;

import org.jspecify.annotations.NullMarked;
