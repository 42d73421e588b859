/** What one member pays for each capability as the fleet grows. */
@NullMarked
package dev.hearsay.bench.fleet;

import org.jspecify.annotations.NullMarked;
