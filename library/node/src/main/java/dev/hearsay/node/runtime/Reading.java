package dev.hearsay.node.runtime;

import dev.hearsay.api.ClusterMember;
import java.util.List;
import java.util.Map;

/**
 * What a node had counted at one moment. Immutable.
 *
 * @param nanos the moment on the node's monotonic clock
 * @param wallMillis the same in milliseconds since 1970
 * @param figures the latest published counters
 * @param members how many members have each status; a status that none has is absent
 * @param delays the {@linkplain dev.hearsay.api.Propagation#counts counts} of writes by delay
 */
public record Reading(
        long nanos, long wallMillis, Figures figures, Map<ClusterMember.Status, Integer> members, List<Long> delays) {}
