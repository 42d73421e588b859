/** What one real agent pays for being a member of a large pool. */
@NullMarked
package dev.hearsay.bench.pool;

import org.jspecify.annotations.NullMarked;
