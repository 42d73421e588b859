/** Awaited writes to shared state, with and without a store, beside Redis. */
@NullMarked
package dev.hearsay.bench.puts;

import org.jspecify.annotations.NullMarked;
