package dev.hearsay.node.partition;

import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.node.feature.Checkup;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What partition maps tell the doctor. */
final class PartitionChecks {
    private PartitionChecks() {}

    static void examine(List<LivePartitions> maps, Checkup checkup) {
        // Maps without a handoff need no name, so a member may have several with one key.
        Map<String, Set<String>> settings = new TreeMap<>();
        for (LivePartitions each : maps) {
            settings.computeIfAbsent(key(each), absent -> new TreeSet<>())
                    .add(describe(each.current().settings()));
            findProblems(each, checkup);
        }
        settings.forEach((key, values) -> checkup.setting(key, String.join(" and ", values)));
    }

    private static void findProblems(LivePartitions partitions, Checkup checkup) {
        if (partitions.current().members().isEmpty()) {
            checkup.problem("partitions_unserved", key(partitions) + " have no owner", "check among and amongService");
        }
        HandoffDriver handoff = partitions.handoff();
        if (handoff == null) {
            return;
        }
        handoff.log
                .warnings()
                .forEach(warning -> checkup.problem(
                        "partitions_unserved", warning, "run the handoff on all members that the map selects"));
        if (!handoff.log.obstacle().isEmpty()) {
            checkup.problem(
                    "partitions_stalled",
                    "the handoff of " + key(partitions) + " waits: " + handoff.log.obstacle(),
                    "compare the map's settings with that member's, and read its log");
        }
    }

    /** Maps among different members are different maps, even with one name. */
    private static String key(LivePartitions partitions) {
        Map<String, String> among = partitions.current().settings().among();
        return "partitions '" + partitions.name() + "'" + (among.isEmpty() ? "" : " among " + among)
                + (partitions.service() == null ? "" : " of the service " + partitions.service());
    }

    private static String describe(PartitionSettings settings) {
        return "count " + settings.count() + ", replicas " + settings.replicas() + ", load " + settings.load()
                + ", keyHash " + settings.keyHash()
                + (settings.zoneTag().isEmpty() ? "" : ", zoneTag " + settings.zoneTag())
                + (settings.weightTag().isEmpty() ? "" : ", weightTag " + settings.weightTag());
    }
}
