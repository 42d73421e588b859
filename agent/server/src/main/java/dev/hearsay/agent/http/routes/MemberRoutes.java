package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.GET;
import static io.netty.handler.codec.http.HttpMethod.POST;

import com.google.re2j.Pattern;
import dev.hearsay.agent.http.figures.MemberHistory;
import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.MemberBody;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.remote.MemberCommands;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.PoolReport;
import dev.hearsay.node.text.HostPort;
import dev.hearsay.wire.QueryFilters;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The routes about members, as this agent sees them. */
final class MemberRoutes {
    private static final Map<String, Comparator<ClusterMember>> ORDERS = Map.of(
            "name", Comparator.comparing(ClusterMember::name),
            "status", Comparator.comparing(ClusterMember::status).thenComparing(ClusterMember::name),
            "address", Comparator.comparing(MemberRoutes::address).thenComparing(ClusterMember::name));

    private final Cluster cluster;
    private final MemberHistory history;

    MemberRoutes(HttpContext context) {
        this.cluster = context.cluster();
        this.history = context.recording().history();
    }

    /** Members. */
    record MemberList(
            @Field("How many members this agent knows") int total,
            @Field("How many of them match") int matched,

            @Field("Those that match, as many as the limit allows")
            List<MemberBody> members) {}

    /** What to do with a member that is gone. */
    record ForceLeaveBody(
            @Field(value = "Whether to forget it at once", optional = true)
            boolean prune) {}

    /** The result of a force-leave. */
    record ForceLeftBody(
            @Field("Whether this agent knew the member; the intent is spread in any case")
            boolean known) {}

    /** A member under suspicion. */
    record SuspicionBody(
            @Field("The member") String name,

            @Field("Who accuses it: the first raised the suspicion, the others confirmed it")
            List<String> accusers,

            @Field("For how long it has been suspect here, in seconds")
            double ageSeconds,

            @Field("How long it has to refute until it is given up, in seconds, if nobody else accuses it")
            double leftSeconds) {}

    /** Members under suspicion. */
    record SuspicionList(@Field("All of them, by name") List<SuspicionBody> suspicions) {}

    List<Route> routes() {
        return List.of(
                Route.of(GET, "/v1/members", "Everybody this agent knows, failed and left ones too", this::members)
                        .repeated("status", "alive, suspect, leaving, left or failed; any of those given")
                        .parameter("name", "expression (RE2) that must match the whole name")
                        .repeated("tag", "KEY=EXPRESSION (RE2) that must match the whole value; all of those given")
                        .parameter("sort", "name, status or address, -name for the opposite order; name by default")
                        .parameter("limit", "most members to show, 1 to 1000000; all by default")
                        .answers(200, MemberList.class),
                Route.of(GET, "/v1/members/{name}", "One member", this::member).answers(200, MemberBody.class),
                Route.of(POST, "/v1/members/{name}/force-leave", "Marks a failed member as left", this::forceLeave)
                        .mayTake(ForceLeaveBody.class)
                        .answers(200, ForceLeftBody.class),
                Route.of(
                                GET,
                                "/v1/members/{name}/history",
                                "What this agent has heard of a member since it started",
                                this::history)
                        .answers(200, MemberHistory.HistoryBody.class),
                Route.of(GET, "/v1/suspicions", "Who is under suspicion now, and who accuses them", this::suspicions)
                        .answers(200, SuspicionList.class),
                Route.of(POST, "/v1/doctor", "Asks every member what is wrong with it", this::doctor)
                        .answers(200, PoolReport.class));
    }

    private void members(Call call) throws IOException, Problem {
        List<ClusterMember> all = cluster.members();
        Predicate<ClusterMember> filter = status(call.parameters("status"))
                .and(name(call.parameter("name")))
                .and(tags(call.parameters("tag")));
        int limit = call.number("limit", Integer.MAX_VALUE, 1, 1_000_000);
        List<ClusterMember> matching = all.stream()
                .filter(filter)
                .sorted(order(call.parameter("sort")))
                .toList();
        call.reply(
                200,
                new MemberList(
                        all.size(),
                        matching.size(),
                        matching.stream().limit(limit).map(MemberBody::of).toList()));
    }

    private void member(Call call) throws IOException, Problem {
        call.reply(200, MemberBody.of(find(cluster, call.path("name"), "name")));
    }

    private void forceLeave(Call call) throws IOException, Problem {
        String name = call.path("name");
        ForceLeaveBody wanted = call.body(ForceLeaveBody.class);
        call.reply(200, new ForceLeftBody(call.await(MemberCommands.forceLeave(cluster, name, wanted.prune()))));
    }

    private void history(Call call) throws IOException, Problem {
        String name = call.path("name");
        MemberHistory.HistoryBody past = history.of(name);
        if (past.entries().isEmpty()) {
            find(cluster, name, "name");
        }
        call.reply(200, past);
    }

    private void suspicions(Call call) throws IOException, Problem {
        List<SuspicionBody> all = call.await(cluster.suspicions()).stream()
                .map(each -> new SuspicionBody(
                        each.member(), each.accusers(), each.ageNanos() / 1e9, each.leftNanos() / 1e9))
                .sorted(Comparator.comparing(SuspicionBody::name))
                .toList();
        call.reply(200, new SuspicionList(all));
    }

    private void doctor(Call call) throws IOException, Problem {
        call.reply(200, call.await(cluster.conditions().examinePool()));
    }

    /**
     * Returns the member of that name.
     *
     * @throws Problem 404
     */
    static ClusterMember find(Cluster cluster, String name, String field) throws Problem {
        return cluster.member(name)
                .orElseThrow(() -> new Problem(404, "no_such_member", "no member is named '" + name + "'", field));
    }

    private static Predicate<ClusterMember> status(List<String> wanted) throws Problem {
        List<String> known = Arrays.stream(ClusterMember.Status.values())
                .map(ClusterMember.Status::text)
                .toList();
        for (String word : wanted) {
            if (!known.contains(word)) {
                throw Problem.invalid("status", "must be " + String.join(", ", known) + ", not '" + word + "'");
            }
        }
        return member -> wanted.isEmpty() || wanted.contains(member.status().text());
    }

    private static Predicate<ClusterMember> name(@Nullable String expression) throws Problem {
        if (expression == null) {
            return member -> true;
        }
        Pattern pattern = pattern("name", expression);
        return member -> pattern.matches(member.name());
    }

    private static Predicate<ClusterMember> tags(List<String> rules) throws Problem {
        Predicate<ClusterMember> all = member -> true;
        for (String rule : rules) {
            int equals = rule.indexOf('=');
            if (equals < 1) {
                throw Problem.invalid("tag", "write KEY=EXPRESSION, not '" + rule + "'");
            }
            String key = rule.substring(0, equals);
            Pattern pattern = pattern("tag", rule.substring(equals + 1));
            all = all.and(member -> pattern.matches(member.tags().getOrDefault(key, "")));
        }
        return all;
    }

    private static Pattern pattern(String field, String expression) throws Problem {
        try {
            return QueryFilters.pattern(expression);
        } catch (IllegalArgumentException e) {
            throw Problem.invalid(field, "not a valid RE2 expression: " + e.getMessage());
        }
    }

    private static Comparator<ClusterMember> order(@Nullable String wanted) throws Problem {
        String key = wanted == null ? "name" : wanted.replaceFirst("^-", "");
        Comparator<ClusterMember> order = ORDERS.get(key);
        if (order == null) {
            String known = ORDERS.keySet().stream().sorted().collect(Collectors.joining(", "));
            throw Problem.invalid("sort", "must be one of " + known + ", with or without a hyphen before");
        }
        return wanted != null && wanted.startsWith("-") ? order.reversed() : order;
    }

    private static String address(ClusterMember member) {
        return HostPort.of(member.address()).toString();
    }
}
