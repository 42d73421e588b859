package dev.hearsay.agent.access;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The scope that each route needs, on one page for a review. A route that is missing here needs {@link Scope#ADMIN}, and
 * fails a test. A path without a slash in front is below {@code /v1/}.
 */
public final class RouteScopes {
    /** The agent's own interface. */
    public static final RouteScopes OWN = new RouteScopes();

    /** Consul's interface. Its key routes check {@link Token#keys} themselves. */
    public static final RouteScopes CONSUL = new RouteScopes();

    static {
        OWN.add(Scope.READ, "GET", """
                / /ui/ /livez /readyz /metrics /.well-known/ai-catalog.json /.well-known/ard.json openapi.json agent
                health figures members members/{name} members/{name}/history suspicions coordinates rtt keys
                partitions leases services services/{name} instances sd/prometheus stream token""");
        OWN.addData("""
                state state/quarantine state/facts state/facts/{name} state/maps/{map} state/maps/{map}/{key}
                state/sets/{set} state/sets/{set}/{element} state/counters/{name} state/registers/{name} tasks
                board/messages board/notes models models/{name} models/{name}/final""");
        OWN.add(Scope.SERVICE, "POST", "agent/services");
        OWN.add(Scope.SERVICE, "PUT", "agent/checks/{id} agent/services/{id}/maintenance");
        OWN.add(Scope.SERVICE, "DELETE", "agent/services/{id} agent/services/{id}/maintenance");
        OWN.add(Scope.ADMIN, "GET", "state/backup");
        OWN.add(Scope.ADMIN, "PATCH", "agent/tags tasks/{id}");
        OWN.add(Scope.ADMIN, "POST", """
                /mcp join leave doctor members/{name}/force-leave events queries state/sets/{set}/add
                state/sets/{set}/remove state/counters/{name}/add tasks tasks/{id}/actions board/messages
                board/notes models/{name}/start models/{name}/average models/{name}/finish models/{name}/scores""");
        OWN.add(Scope.ADMIN, "PUT", """
                agent/tags agent/maintenance state/backup state/facts/{name} state/maps/{map}/{key}
                state/sets/{set}/{element} state/registers/{name}""");
        OWN.add(Scope.ADMIN, "DELETE", """
                agent/maintenance state/facts/{name} state/maps/{map}/{key} state/sets/{set}/{element}
                state/maps/{map} state/sets/{set} state/counters/{name} state/registers/{name} models/{name}""");

        CONSUL.add(Scope.READ, "GET", """
                status/leader status/peers agent/self agent/members agent/services agent/service/ agent/checks
                agent/health/service/id/ agent/health/service/name/ catalog/datacenters catalog/services
                catalog/service/ catalog/nodes catalog/node/ catalog/node-services/ coordinate/nodes
                coordinate/node/ coordinate/datacenters event/list health/service/ health/checks/ health/state/
                health/node/ kv kv/""");
        CONSUL.add(Scope.SERVICE, "PUT", """
                agent/service/register agent/service/deregister/ agent/service/maintenance/ agent/check/register
                agent/check/deregister/ agent/check/pass/ agent/check/warn/ agent/check/fail/ agent/check/update/""");
        CONSUL.add(
                Scope.ADMIN, "PUT", "agent/maintenance agent/join/ agent/force-leave/ agent/reload event/fire/ kv kv/");
        CONSUL.add(Scope.ADMIN, "DELETE", "kv kv/");
    }

    private final Map<String, Scope> scopes = new HashMap<>();

    /** The reads of what applications have stored. */
    private final Set<String> data = new HashSet<>();

    private RouteScopes() {}

    /** Returns the scope that a route declares, or null. */
    public @Nullable Scope find(String method, String path) {
        return scopes.get(method + " " + path);
    }

    /** Throws {@link Forbidden} unless the token may use the route. */
    public void authorize(Token token, String method, String path) {
        token.require(Objects.requireNonNullElse(find(method, path), Scope.ADMIN));
        if (data.contains(path)) {
            token.requireAllData();
        }
    }

    private void add(Scope scope, String method, String paths) {
        split(paths).forEach(path -> scopes.put(method + " " + path, scope));
    }

    private void addData(String paths) {
        add(Scope.READ, "GET", paths);
        split(paths).forEach(data::add);
    }

    private static Stream<String> split(String paths) {
        return Stream.of(paths.split("\\s+", -1)).map(path -> path.startsWith("/") ? path : "/v1/" + path);
    }
}
