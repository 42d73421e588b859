package dev.hearsay.node.service;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.service.Prefer;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.node.runtime.Locality;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Divides a member's calls among zones. Each zone of its region that has a live member is assumed to make as many calls.
 * With weights of 1, 4 and 4 the mean is 3, so the first zone keeps a third of its calls and each other zone gets a
 * third. All instances then have the same load.
 *
 * @param zones the named zones of the region that have live members; empty unless the own zone is preferred
 */
record ZonePreference(Locality own, Set<String> zones) {
    /** A zone with this much of the mean has at most 1.25 times the mean load from its own calls. */
    private static final double SELF_SUFFICIENT = 0.8;

    /** Instances, and the fraction of calls that they get. */
    record Share(List<ServiceInstance> instances, double fraction) {}

    /** Returns null if the member's tags do not say what to prefer. */
    static @Nullable ZonePreference of(Prefer scope, Locality own, List<ClusterMember> members) {
        Set<String> zones = new TreeSet<>();
        if (scope == Prefer.ZONE && !own.zone().isEmpty()) {
            zones.add(own.zone());
            for (ClusterMember member : members) {
                Locality other = Locality.of(member.tags());
                if (member.status().live()
                        && other.region().equals(own.region())
                        && !other.zone().isEmpty()) {
                    zones.add(other.zone());
                }
            }
        }
        return zones.isEmpty() && own.region().isEmpty() ? null : new ZonePreference(own, zones);
    }

    /** Returns at least one share. The fractions add up to 1. */
    List<Share> divide(List<ServiceInstance> healthy) {
        List<ServiceInstance> region = inRegion(healthy);
        if (weight(region) == 0 || zones.isEmpty()) {
            return List.of(new Share(weight(region) == 0 ? healthy : region, 1));
        }
        double mean = weight(region) / zones.size();
        Map<String, List<ServiceInstance>> byZone = byZone(region);
        List<ServiceInstance> local = byZone.getOrDefault(own.zone(), List.of());
        double kept = Math.min(1, weight(local) / mean);
        List<Share> shares = new ArrayList<>(List.of(new Share(local, kept)));
        if (kept < 1) {
            Map<String, Double> spare = new TreeMap<>();
            byZone.forEach((zone, there) ->
                    spare.put(zone, Math.max(0, weight(there) - (zones.contains(zone) ? mean : 0))));
            double total = spare.values().stream().mapToDouble(each -> each).sum();
            byZone.forEach(
                    (zone, there) -> shares.add(new Share(there, (1 - kept) * spare.getOrDefault(zone, 0.0) / total)));
        }
        return shares.stream().filter(share -> share.fraction() > 0).toList();
    }

    /** Returns one list for all calls: the zone if it is nearly large enough, otherwise the region, otherwise all. */
    List<ServiceInstance> narrow(List<ServiceInstance> healthy) {
        List<ServiceInstance> region = inRegion(healthy);
        if (weight(region) == 0) {
            return healthy;
        }
        List<ServiceInstance> local = byZone(region).getOrDefault(own.zone(), List.of());
        return weight(local) * zones.size() / weight(region) >= SELF_SUFFICIENT ? local : region;
    }

    private List<ServiceInstance> inRegion(List<ServiceInstance> instances) {
        return instances.stream()
                .filter(each -> Locality.of(each.memberTags()).region().equals(own.region()))
                .toList();
    }

    private static Map<String, List<ServiceInstance>> byZone(List<ServiceInstance> instances) {
        Map<String, List<ServiceInstance>> byZone = new TreeMap<>();
        for (ServiceInstance each : instances) {
            byZone.computeIfAbsent(Locality.of(each.memberTags()).zone(), zone -> new ArrayList<>())
                    .add(each);
        }
        return byZone;
    }

    private static double weight(List<ServiceInstance> instances) {
        return instances.stream().mapToDouble(ServiceInstance::weight).sum();
    }
}
