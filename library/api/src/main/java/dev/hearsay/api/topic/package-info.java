/**
 * Publish and subscribe without a broker. Start with {@link dev.hearsay.api.Cluster#topic}.
 *
 * <p><b>Public API</b>.
 */
@NullMarked
package dev.hearsay.api.topic;

import org.jspecify.annotations.NullMarked;
