/** Times an event, a tag or a write among members that share one JVM, for {@code bench/run delivery}. */
@NullMarked
package dev.hearsay.bench.events;

import org.jspecify.annotations.NullMarked;
