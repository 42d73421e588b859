/** What models learn from each other. */
@NullMarked
package dev.hearsay.bench.learning;

import org.jspecify.annotations.NullMarked;
