package dev.hearsay.agent.consul.routes;

import static dev.hearsay.agent.consul.http.Lookup.Topic.CATALOG;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.hearsay.agent.consul.http.Lookup;
import dev.hearsay.agent.consul.http.Reply;
import dev.hearsay.agent.consul.http.Request;
import dev.hearsay.agent.consul.http.Routes;
import dev.hearsay.api.Cluster;
import dev.hearsay.core.coordinate.Coordinate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code /v1/coordinate}, from which {@code consul rtt} estimates round trips. Drift alone does not end a wait. */
public record CoordinateRoutes(Cluster cluster, String datacenter) {
    record Coord(List<Double> vec, double error, double adjustment, double height) {}

    record Entry(String node, String segment, Coord coord) {}

    record Area(String datacenter, @JsonProperty("AreaID") String areaId, List<Entry> coordinates) {}

    public void addTo(Routes routes) {
        routes.watch(
                "coordinate/nodes",
                request -> cluster.coordinates(),
                (request, all) -> new Lookup<>(CATALOG, () -> all, known -> request.reply(entries(known))));
        routes.watch("coordinate/node/", request -> cluster.coordinates(), CoordinateRoutes::node);
        // It lists the servers of the pool between datacenters, and there are none.
        routes.get("coordinate/datacenters", request -> request.reply(List.of(new Area(datacenter, "WAN", List.of()))));
    }

    private static Lookup<?> node(Request request, Map<String, Coordinate> all) {
        String name = request.requiredName("node name");
        List<Entry> named = entries(all).stream()
                .filter(entry -> entry.node().equalsIgnoreCase(name))
                .toList();
        return new Lookup<>(CATALOG, () -> named, found -> found.isEmpty() ? Reply.empty(404) : request.reply(found));
    }

    private static List<Entry> entries(Map<String, Coordinate> coordinates) {
        return new TreeMap<>(coordinates)
                .entrySet().stream()
                        .map(each -> new Entry(each.getKey(), "", coord(each.getValue())))
                        .toList();
    }

    private static Coord coord(Coordinate at) {
        return new Coord(Arrays.stream(at.vector()).boxed().toList(), at.error(), at.adjustment(), at.height());
    }
}
