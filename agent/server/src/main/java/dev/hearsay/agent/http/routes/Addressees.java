package dev.hearsay.agent.http.routes;

import com.google.re2j.Pattern;
import dev.hearsay.agent.http.json.Field;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.QueryResult;
import dev.hearsay.wire.QueryFilters;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The members that a query is meant for. Its result names only those that are live, so this explains the others. */
final class Addressees {
    private static final String UNKNOWN = "unknown";
    private static final String LIVE = "";

    private final Cluster cluster;

    /** By member: why it could not answer when the query began, or {@link #LIVE}. */
    private final SortedMap<String, String> reasons = new TreeMap<>();

    /** A member that could not answer. */
    record Absent(
            @Field("The member") String name,

            @Field("Its status, such as failed or left; unknown for no such member; filtered if its tags do not match")
            String reason) {}

    /**
     * Looks at the members before the query is sent.
     *
     * @throws IllegalArgumentException if an expression is invalid
     */
    Addressees(Cluster cluster, QueryRequest request) {
        this.cluster = cluster;
        Map<String, Pattern> tags = new HashMap<>();
        request.tags().forEach((tag, expression) -> tags.put(tag, QueryFilters.pattern(expression)));
        request.nodes().forEach(name -> reasons.put(name, UNKNOWN));
        for (ClusterMember member : cluster.members()) {
            String reason = member.status().live() ? LIVE : member.status().text();
            if (!request.nodes().isEmpty()) {
                reasons.replace(member.name(), matches(member, tags) ? reason : "filtered");
            } else if (member.status() != ClusterMember.Status.LEFT && matches(member, tags)) {
                reasons.put(member.name(), reason);
            }
        }
    }

    private static boolean matches(ClusterMember member, Map<String, Pattern> tags) {
        return tags.entrySet().stream()
                .allMatch(tag -> tag.getValue()
                        .matcher(member.tags().getOrDefault(tag.getKey(), ""))
                        .find());
    }

    /** Returns those that have not answered and are not listed as silent, by name. */
    List<Absent> absent(QueryResult result) {
        return reasons.entrySet().stream()
                .filter(each -> !result.answers().containsKey(each.getKey())
                        && !result.silent().contains(each.getKey()))
                .map(each -> new Absent(
                        each.getKey(), each.getValue().equals(LIVE) ? statusNow(each.getKey()) : each.getValue()))
                .toList();
    }

    private String statusNow(String name) {
        return cluster.member(name).map(member -> member.status().text()).orElse(UNKNOWN);
    }
}
