/**
 * Which member owns a key. Start with {@link dev.hearsay.api.partition.Partitions}.
 *
 * <p><b>Public API</b>.
 */
@NullMarked
package dev.hearsay.api.partition;

import org.jspecify.annotations.NullMarked;
