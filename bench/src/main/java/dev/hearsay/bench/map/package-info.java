/** A shared map beside other replicated maps. Begin with {@code MapBench}. */
@NullMarked
package dev.hearsay.bench.map;

import org.jspecify.annotations.NullMarked;
