package dev.hearsay.node.service;

import dev.hearsay.api.service.Prefer;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.node.runtime.Locality;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Divides a member's calls among zones. Each zone of its region that has instances is assumed to make as many calls.
 * With weights of 1, 4 and 4 the mean is 3, so the first zone keeps a third of its calls and each other zone gets a
 * third. All instances then have the same load, and callers in further zones keep it so by calling all alike.
 *
 * @param prefersZone false if only the region counts
 */
record ZonePreference(Locality own, boolean prefersZone) {
    /** A zone with this much of the mean has at most 1.25 times the mean load from its own calls. */
    private static final double SELF_SUFFICIENT = 0.8;

    /** Instances, and the fraction of calls that they get. */
    record Share(List<ServiceInstance> instances, double fraction) {}

    /** Returns null if the member's tags do not say what to prefer. */
    static @Nullable ZonePreference of(Prefer scope, Locality own) {
        boolean prefersZone = scope == Prefer.ZONE && !own.zone().isEmpty();
        return prefersZone || !own.region().isEmpty() ? new ZonePreference(own, prefersZone) : null;
    }

    /** Returns at least one share. The fractions add up to 1. */
    List<Share> divide(List<ServiceInstance> healthy) {
        List<ServiceInstance> region = inRegion(healthy);
        Map<String, List<ServiceInstance>> byZone = byZone(region);
        List<ServiceInstance> local = local(byZone);
        if (weight(local) == 0) {
            return List.of(new Share(region, 1));
        }
        double mean = weight(region) / countZones(byZone);
        double kept = Math.min(1, weight(local) / mean);
        List<Share> shares = new ArrayList<>(List.of(new Share(local, kept)));
        if (kept < 1) {
            Map<String, Double> spare = new TreeMap<>();
            byZone.forEach((zone, there) -> spare.put(zone, Math.max(0, weight(there) - (zone.isEmpty() ? 0 : mean))));
            double total = spare.values().stream().mapToDouble(each -> each).sum();
            byZone.forEach(
                    (zone, there) -> shares.add(new Share(there, (1 - kept) * spare.getOrDefault(zone, 0.0) / total)));
        }
        return shares.stream().filter(share -> share.fraction() > 0).toList();
    }

    /** Returns one list for all calls: the zone if it is nearly large enough, otherwise the region, otherwise all. */
    List<ServiceInstance> narrow(List<ServiceInstance> healthy) {
        List<ServiceInstance> region = inRegion(healthy);
        Map<String, List<ServiceInstance>> byZone = byZone(region);
        List<ServiceInstance> local = local(byZone);
        return weight(local) > 0 && weight(local) * countZones(byZone) / weight(region) >= SELF_SUFFICIENT
                ? local
                : region;
    }

    /** Returns all instances if the region has no weight. */
    private List<ServiceInstance> inRegion(List<ServiceInstance> instances) {
        List<ServiceInstance> region = instances.stream()
                .filter(each -> own.sharesRegion(Locality.of(each.memberTags())))
                .toList();
        return weight(region) == 0 ? instances : region;
    }

    private List<ServiceInstance> local(Map<String, List<ServiceInstance>> byZone) {
        return byZone.getOrDefault(own.zone(), List.of()).stream()
                .filter(each -> prefersZone && own.sharesRegion(Locality.of(each.memberTags())))
                .toList();
    }

    private static long countZones(Map<String, List<ServiceInstance>> byZone) {
        return byZone.entrySet().stream()
                .filter(zone -> !zone.getKey().isEmpty() && weight(zone.getValue()) > 0)
                .count();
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
