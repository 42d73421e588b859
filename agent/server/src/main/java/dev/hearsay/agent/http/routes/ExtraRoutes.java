package dev.hearsay.agent.http.routes;

import dev.hearsay.agent.http.server.Route;
import java.util.List;

/** The routes that a module above the server adds, such as the task board's. Their scopes are in {@code RouteScopes}. */
@FunctionalInterface
public interface ExtraRoutes {
    /** Makes the routes of one server, when that server loads its own. */
    List<Route> of(HttpContext context);
}
