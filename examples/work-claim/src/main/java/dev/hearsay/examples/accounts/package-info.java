/** A service whose accounts are entities. A version column in PostgreSQL refuses the writes of former owners. */
@NullMarked
package dev.hearsay.examples.accounts;

import org.jspecify.annotations.NullMarked;
