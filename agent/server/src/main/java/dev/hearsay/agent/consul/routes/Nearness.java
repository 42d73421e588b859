package dev.hearsay.agent.consul.routes;

import dev.hearsay.agent.consul.http.Request;
import dev.hearsay.api.Cluster;
import dev.hearsay.core.coordinate.Coordinate;
import dev.hearsay.node.runtime.Locality;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The order that {@code near} asks for. It keeps the coordinates from the start of its request, so their drift alone
 * does not end a wait.
 *
 * @param origin the member to measure from; empty to keep the order
 * @param localities where each member runs
 */
record Nearness(String origin, Map<String, Coordinate> coordinates, Function<String, Locality> localities) {
    static Function<Request, CompletableFuture<Nearness>> in(Cluster cluster) {
        Function<String, Locality> localities = name ->
                cluster.member(name).map(member -> Locality.of(member.tags())).orElse(Locality.UNKNOWN);
        return request -> {
            String near = request.first("near");
            String origin = near.equals("_agent") ? cluster.self().name() : near;
            return origin.isEmpty()
                    ? CompletableFuture.completedFuture(new Nearness("", Map.of(), localities))
                    : cluster.coordinates().thenApply(all -> new Nearness(origin, all, localities));
        };
    }

    /** Puts the origin first, then its zone and its region. Within each, members without a coordinate come last. */
    <T> List<T> sort(List<T> entries, Function<T, String> member) {
        if (origin.isEmpty()) {
            return entries;
        }
        Locality from = localities.apply(origin);
        Map<String, Integer> distances = new HashMap<>();
        Comparator<String> byLocality = Comparator.comparingInt(
                name -> from.isKnown() ? distances.computeIfAbsent(name, localities.andThen(from::distance)) : 0);
        return entries.stream()
                .sorted(Comparator.comparing(member, byLocality.thenComparingLong(this::distanceNanos)))
                .toList();
    }

    private long distanceNanos(String member) {
        if (member.equals(origin)) {
            return Long.MIN_VALUE;
        }
        Coordinate from = coordinates.get(origin);
        Coordinate to = coordinates.get(member);
        return from == null || to == null || !from.compatible(to) ? Long.MAX_VALUE : from.distanceNanos(to);
    }
}
