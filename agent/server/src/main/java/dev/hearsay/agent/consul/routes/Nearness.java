package dev.hearsay.agent.consul.routes;

import dev.hearsay.agent.consul.http.Request;
import dev.hearsay.api.Cluster;
import dev.hearsay.core.coordinate.Coordinate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The order that {@code near} asks for. It keeps the coordinates from the start of its request, so their drift alone
 * does not end a wait.
 *
 * @param origin the member to measure from; empty to keep the order
 */
record Nearness(String origin, Map<String, Coordinate> coordinates) {
    static Function<Request, CompletableFuture<Nearness>> in(Cluster cluster) {
        return request -> {
            String near = request.first("near");
            String origin = near.equals("_agent") ? cluster.self().name() : near;
            return origin.isEmpty()
                    ? CompletableFuture.completedFuture(new Nearness("", Map.of()))
                    : cluster.coordinates().thenApply(all -> new Nearness(origin, all));
        };
    }

    /** Puts the origin first, and members without a coordinate last. */
    <T> List<T> sort(List<T> entries, Function<T, String> member) {
        return origin.isEmpty()
                ? entries
                : entries.stream()
                        .sorted(Comparator.comparingLong(entry -> distanceNanos(member.apply(entry))))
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
