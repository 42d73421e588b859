/** A sharded service that keeps its data in PostgreSQL, and fences the writes of former holders. */
@NullMarked
package dev.hearsay.examples.accounts;

import org.jspecify.annotations.NullMarked;
