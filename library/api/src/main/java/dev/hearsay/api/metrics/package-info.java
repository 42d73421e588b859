/**
 * Metrics for applications that have {@code io.micrometer:micrometer-core}.
 *
 * <p><b>Public API</b>.
 */
@NullMarked
package dev.hearsay.api.metrics;

import org.jspecify.annotations.NullMarked;
