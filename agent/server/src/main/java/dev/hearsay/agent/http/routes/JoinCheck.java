package dev.hearsay.agent.http.routes;

import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.http.stream.FeedKind;
import java.util.List;
import java.util.regex.Pattern;

/** Makes the routes that answer for the whole cluster refuse with 503 until the agent has joined it. */
public final class JoinCheck {
    /** Reads, and the writes whose effect or answer depends on what the agent knows. Matches method and path. */
    private static final Pattern NEEDS_CLUSTER = Pattern.compile(String.join(
            "|",
            "GET /v1/(members|partitions|leases|services|instances|coordinates|rtt|keys)(/.*)?",
            "GET /v1/state(?!/quarantine).*",
            "GET /v1/models.*|POST /v1/models/.*/scores",
            "DELETE /v1/state/(maps|sets)/.*",
            "POST /v1/state/sets/.*/remove",
            "\\w+ /v1/state/(counters|registers|backup).*"));

    private JoinCheck() {}

    /** Guards those of the routes that need it, and returns all. */
    public static List<Route> apply(List<Route> routes, RunningAgent agent) {
        routes.forEach(route -> apply(route, agent));
        return routes;
    }

    private static void apply(Route route, RunningAgent agent) {
        if (NEEDS_CLUSTER.matcher(route.method().name() + " " + route.path()).matches()) {
            route.guarded(call -> require(agent));
        } else if (route.path().equals("/v1/stream")) {
            route.guarded(call -> {
                List<FeedKind> kinds =
                        call.parameters("kind").stream().map(FeedKind::find).toList();
                if (kinds.contains(FeedKind.STATE) || kinds.contains(FeedKind.SERVICE)) {
                    require(agent);
                }
            });
        }
    }

    /** Refuses with 503 unless the agent has joined, which it may wait some seconds for. */
    public static void require(RunningAgent agent) throws Problem {
        if (!agent.hasCatalog()) {
            throw new Problem(503, "unavailable", "the agent is still joining: try again").retryAfter(1);
        }
    }
}
