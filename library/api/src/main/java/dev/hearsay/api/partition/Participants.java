package dev.hearsay.api.partition;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.wire.QueryFilters;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The part of a member list that decides a map.
 *
 * @param candidates ordered by name
 * @param warnings where the members do not fit the settings
 */
record Participants(List<Participant> candidates, List<String> warnings) {
    private static final double MIN_WEIGHT = 0.001;
    private static final double MAX_WEIGHT = 1_000_000;

    static Participants of(Collection<ClusterMember> members, PartitionSettings settings) {
        List<Participant> candidates = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        Map<String, Integer> zones = new HashMap<>();
        for (ClusterMember member : select(members, settings)) {
            double weight = weight(member, settings.weightTag(), warnings);
            if (weight > 0) {
                int zone = zones.computeIfAbsent(zone(member, settings.zoneTag(), warnings), any -> zones.size());
                candidates.add(new Participant(member.name(), KeyHash.hash(member.name()), zone, weight));
            }
        }
        if (candidates.isEmpty()) {
            warnings.add(0, nobody(settings));
        } else if (candidates.size() < settings.replicas()) {
            warnings.add(
                    0,
                    "replicas is " + settings.replicas()
                            + ": must be at most the number of members that take part, which is " + candidates.size()
                            + ". Partitions lack replicas until more members join");
        }
        return new Participants(List.copyOf(candidates), List.copyOf(warnings));
    }

    static String nobody(PartitionSettings settings) {
        return "no member takes part: an owner must be alive and weigh more than 0"
                + (settings.among().isEmpty() ? "" : ", and its tags must match " + settings.among());
    }

    private static Collection<ClusterMember> select(Collection<ClusterMember> members, PartitionSettings settings) {
        Map<String, ClusterMember> selected = new LinkedHashMap<>();
        for (ClusterMember member : members) {
            if (stays(member) && selected.put(member.name(), member) != null) {
                throw new IllegalArgumentException("members has '" + member.name() + "' twice: names must be unique");
            }
        }
        settings.among().forEach((tag, expression) -> {
            var pattern = QueryFilters.pattern(expression);
            selected.values()
                    .removeIf(member -> !pattern.matcher(member.tags().getOrDefault(tag, ""))
                            .find());
        });
        // A member list is already in this order, so sorting takes one pass.
        return selected.values().stream()
                .sorted(Comparator.comparing(ClusterMember::name))
                .toList();
    }

    private static boolean stays(ClusterMember member) {
        boolean present = member.status() == ClusterMember.Status.LEAVING
                ? member.restarting() || member.draining()
                : member.status().live();
        // Damping is one node's view, and the member itself does not know of it. It answers, and goes on working.
        return (present || member.damped()) && !member.tags().containsKey(Partitions.LEAVING_TAG);
    }

    private static String zone(ClusterMember member, String tag, List<String> warnings) {
        String zone = tag.isEmpty()
                ? member.name()
                : member.tags().getOrDefault(tag, "").strip().toLowerCase(Locale.ROOT);
        if (zone.isEmpty()) {
            warnings.add(member.name() + " has no tag '" + tag + "': all such members count as one zone");
        }
        return zone;
    }

    private static double weight(ClusterMember member, String tag, List<String> warnings) {
        String text = tag.isEmpty() ? null : member.tags().get(tag);
        double weight = text == null ? 1 : number(text);
        if (weight == 0 || (weight >= MIN_WEIGHT && weight <= MAX_WEIGHT)) {
            return weight;
        }
        warnings.add("tag '" + tag + "' of " + member.name() + " is '" + text
                + "': must be 0, or 0.001 to 1000000. It counts as 1");
        return 1;
    }

    private static double number(String text) {
        try {
            return Double.parseDouble(text);
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }
}
