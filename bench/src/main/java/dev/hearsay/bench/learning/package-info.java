/** What models learn from each other, and what a call costs. */
@NullMarked
package dev.hearsay.bench.learning;

import org.jspecify.annotations.NullMarked;
