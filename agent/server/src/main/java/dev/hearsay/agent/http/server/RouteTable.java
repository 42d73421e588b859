package dev.hearsay.agent.http.server;

import dev.hearsay.agent.http.json.Problem;
import io.netty.handler.codec.http.HttpMethod;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the route of a request. The first match wins, one trailing slash is ignored, and HEAD takes the route of GET.
 *
 * @param pages the files that it serves too; null for none
 * @param index where a 404 tells the client to look
 */
public record RouteTable(List<Route> routes, @Nullable Pages pages, String index) {
    /** Returns whether the path needs no token. Only its exact spelling counts. */
    boolean isOpen(String path) {
        return (pages != null && pages.isCanonical(path))
                || routes.stream()
                        .anyMatch(route -> route.isOpen() && route.path().equals(path));
    }

    /** Returns the route, or throws 404 or 405. */
    Route find(RequestHead request, Response response) throws Problem {
        String path = request.path();
        String[] segments =
                path.substring(0, path.length() - (path.endsWith("/") ? 1 : 0)).split("/", -1);
        List<Route> candidates = pages != null && pages.covers(path)
                ? List.of(pages.route())
                : routes.stream().filter(route -> route.matches(segments)).toList();
        Set<String> allowed = new LinkedHashSet<>();
        for (Route route : candidates) {
            if (route.method().equals(request.isRead() ? HttpMethod.GET : request.method())) {
                return route;
            }
            allowed.add(
                    route.method().equals(HttpMethod.GET)
                            ? "GET, HEAD"
                            : route.method().name());
        }
        if (allowed.isEmpty()) {
            throw new Problem(404, "not_found", "there is nothing at " + path + "; see " + index);
        }
        String methods = String.join(", ", allowed);
        response.header("Allow", methods);
        String message = "the method " + request.method() + " is not one of this path's: " + methods;
        throw new Problem(405, "method_not_allowed", message);
    }
}
