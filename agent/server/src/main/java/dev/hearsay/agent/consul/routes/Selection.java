package dev.hearsay.agent.consul.routes;

import dev.hearsay.agent.consul.filter.FilterParser;
import dev.hearsay.agent.consul.http.Refusal;
import dev.hearsay.agent.consul.http.Request;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.presence.PossibleSplit;
import dev.hearsay.node.service.NodeServices;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The parameters that choose the entries of an answer: {@code filter}, {@code tag} and {@code node-meta}. */
final class Selection {
    private Selection() {}

    static <T> Predicate<T> filter(Request request, Class<T> shape) {
        try {
            return FilterParser.parse(request.first("filter"), shape);
        } catch (IllegalArgumentException e) {
            throw new Refusal(400, "Failed to create boolean expression evaluator: " + e.getMessage());
        }
    }

    /** Returns a service's instances, or refuses to say that none is wanted while the agent cannot tell. */
    static List<ServiceInstance> allInstances(Cluster cluster, String name, Predicate<ServiceInstance> wanted) {
        return cluster.feature(NodeServices.class)
                .requireKnown(cluster.services().allInstances(name), wanted);
    }

    /** Returns all members. */
    static List<ClusterMember> allMembers(Cluster cluster) {
        // Routers pick from these, so a newcomer adds the members whose last known instances it has.
        PossibleSplit doubt = cluster.feature(NodePresence.class).possibleSplit();
        return Stream.concat(cluster.members().stream(), doubt.unlisted().values().stream())
                .toList();
    }

    /** Accepts the instances with all tags, in any letter case, on members with all node metadata. */
    static Predicate<ServiceInstance> instances(Request request) {
        // Some clients send an empty parameter for a tag that is not set.
        List<String> tags =
                request.all("tag").stream().filter(tag -> !tag.isEmpty()).toList();
        return instance -> hasNodeMeta(request, instance.memberTags())
                && tags.stream()
                        .allMatch(tag -> instance.service().tags().stream().anyMatch(tag::equalsIgnoreCase));
    }

    /** Accepts the members with all node metadata. As in Consul, the catalog lists failed members, but none that have left. */
    static Predicate<ClusterMember> members(Request request) {
        return member -> member.status() != ClusterMember.Status.LEFT && hasNodeMeta(request, member.tags());
    }

    private static boolean hasNodeMeta(Request request, Map<String, String> tags) {
        for (String pair : request.all("node-meta")) {
            String[] parts = pair.split(":", 2);
            if (!pair.isEmpty() && !(parts.length == 2 ? parts[1] : "").equals(tags.get(parts[0]))) {
                return false;
            }
        }
        return true;
    }
}
