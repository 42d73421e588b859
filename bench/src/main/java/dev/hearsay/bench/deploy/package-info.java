/** Replaces every member of a large simulated cluster, and checks what the applications see meanwhile. */
@NullMarked
package dev.hearsay.bench.deploy;

import org.jspecify.annotations.NullMarked;
