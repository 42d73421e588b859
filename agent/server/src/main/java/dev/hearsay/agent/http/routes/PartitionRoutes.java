package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.GET;

import dev.hearsay.agent.PartitionOption;
import dev.hearsay.agent.http.json.PartitionsBody;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.PartitionSettings;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computes partition maps from this agent's member list. */
final class PartitionRoutes {
    private final Cluster cluster;

    /** Clients ask for key after key with the same settings, and should not pay for a map each time. */
    private volatile @Nullable PartitionMap latest;

    PartitionRoutes(Cluster cluster) {
        this.cluster = cluster;
    }

    List<Route> routes() {
        return List.of(Route.of(GET, "/v1/partitions", "The partition map for the given settings", this::partitions)
                .repeated("among", "TAG=REGEXP: only members in whose tag it is found; all of those given")
                .parameter("count", "how many partitions, 1 to " + PartitionSettings.MAX_COUNT + "; 1024 by default")
                .parameter(
                        "replicas", "members per partition, 1 to " + PartitionSettings.MAX_REPLICAS + "; 1 by default")
                .parameter(
                        "load",
                        "how many times its fair share a member gets at most, or none; 1.25 by default, and required with several replicas")
                .parameter("zone_tag", "the tag over whose values replicas are spread")
                .parameter("weight_tag", "the tag with a member's weight")
                .parameter("key_hash", "default, or redis for Redis Cluster's slots")
                .repeated("key", "a key to look up")
                .parameter("detailed", "true to list every partition; false by default")
                .answers(200, PartitionsBody.class));
    }

    private void partitions(Call call) throws IOException, Problem {
        boolean detailed = call.is("detailed", "true", "false");
        call.reply(200, PartitionsBody.of(map(settings(call)), call.parameters("key"), detailed));
    }

    private PartitionMap map(PartitionSettings settings) {
        PartitionMap known = latest;
        PartitionMap map = known != null && known.settings().equals(settings)
                ? known.withMembers(cluster.members())
                : PartitionMap.of(cluster.members(), settings);
        latest = map;
        return map;
    }

    private static PartitionSettings settings(Call call) throws Problem {
        PartitionSettings settings = PartitionSettings.DEFAULT;
        for (PartitionOption option : PartitionOption.values()) {
            for (String text : call.parameters(option.parameter())) {
                PartitionSettings before = settings;
                settings = Problem.parse(option.parameter(), () -> option.set(before, text));
            }
        }
        PartitionSettings given = settings;
        String load = PartitionOption.LOAD.parameter();
        return call.parameters(load).isEmpty()
                ? Problem.parse(load, () -> PartitionOption.withDefaultLoad(given))
                : given;
    }
}
