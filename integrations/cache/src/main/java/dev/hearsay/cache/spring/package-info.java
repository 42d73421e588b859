/**
 * Spring's cache abstraction over {@link dev.hearsay.cache.ClusterCaches}, and its Boot auto-configuration.
 *
 * <p><b>Public API</b>.
 */
@NullMarked
package dev.hearsay.cache.spring;

import org.jspecify.annotations.NullMarked;
