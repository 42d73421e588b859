package dev.hearsay.agent.http.server;

import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The routes of a server: finds the one that a request asks for, and has it answer. */
public final class RouteTable {
    private final List<Route> routes;

    public RouteTable(List<Route> routes) {
        this.routes = routes;
    }

    /** Has a server answer them. */
    public void addTo(JavalinConfig config, HttpLimits limits) {
        for (Route route : routes) {
            config.routes.addHttpHandler(route.method(), route.path(), ctx -> carryOut(route, ctx, limits));
            if (route.method().equals(HandlerType.GET)) {
                config.routes.addHttpHandler(HandlerType.HEAD, route.path(), ctx -> carryOut(route, ctx, limits));
            }
        }
    }

    private static void carryOut(Route route, Context ctx, HttpLimits limits) throws Exception {
        ctx.req().setAttribute(RequestLimiter.ROUTE, route.path());
        Call call = new Call(ctx, route, limits);
        call.check();
        if (ctx.method().equals(HandlerType.HEAD) && route.streams()) {
            call.reply(Route.EVENT_STREAM, new byte[0]);
        } else {
            route.action().run(call);
        }
    }

    /** Whether that is asked for exactly as a route that needs no token. */
    public boolean isOpen(Context ctx) {
        String uri = ctx.req().getRequestURI();
        return routes.stream().anyMatch(route -> route.isOpen() && route.path().equals(uri));
    }

    public List<Route> routes() {
        return routes;
    }

    /** The methods that the path has, as the header {@code Allow} lists them; empty if there is no such path. */
    public String allowed(String path) {
        Set<String> methods = new LinkedHashSet<>();
        for (Route route : routes) {
            String pattern = "\\Q" + route.path().replaceAll("\\{[a-z]+}", "\\\\E[^/]+\\\\Q") + "\\E";
            if (Pattern.matches(pattern, path)) {
                methods.add(route.method().name());
                if (route.method().equals(HandlerType.GET)) {
                    methods.add(HandlerType.HEAD.name());
                }
            }
        }
        return String.join(", ", methods);
    }
}
