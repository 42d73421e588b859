/** How soon all members know of a failure or have a message, in Hearsay and in other systems. */
@NullMarked
package dev.hearsay.bench.detection;

import org.jspecify.annotations.NullMarked;
