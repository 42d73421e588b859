/** A replicated key-value store after Amazon's Dynamo. Start with {@code Coordinator}. */
@NullMarked
package dev.hearsay.examples.dynamo;

import org.jspecify.annotations.NullMarked;
