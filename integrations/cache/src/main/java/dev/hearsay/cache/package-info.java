/**
 * Local Caffeine caches whose invalidations reach all instances. Start at {@link dev.hearsay.cache.ClusterCaches}.
 *
 * <p><b>Public API</b>, except {@link dev.hearsay.cache.Moment}.
 */
@NullMarked
package dev.hearsay.cache;

import org.jspecify.annotations.NullMarked;
