package dev.hearsay.agent.http.routes;

import dev.hearsay.agent.http.server.Route;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists all of an agent's routes, in the order of the documents. To add routes, write a class that makes its
 * {@link Route}s, add one line here, and give them scopes in {@code RouteScopes}. The OpenAPI document, the checks of parameters and bodies, and the metrics
 * follow from that.
 */
public final class AllRoutes {
    private AllRoutes() {}

    /** Returns all routes for one node. */
    public static List<Route> of(HttpContext context) {
        List<Route> routes = new ArrayList<>();
        routes.addAll(new AgentRoutes(context).routes());
        routes.addAll(new MemberRoutes(context).routes());
        routes.addAll(new FigureRoutes(context).routes());
        routes.addAll(new EventRoutes(context.cluster()).routes());
        routes.addAll(new QueryRoutes(context).routes());
        routes.addAll(new CoordinateRoutes(context.cluster()).routes());
        routes.addAll(new KeyRoutes(context.cluster()).routes());
        routes.addAll(StateCall.confirmable(new StateRoutes(context.cluster()).routes()));
        routes.addAll(new BackupRoutes(context.cluster()).routes());
        routes.addAll(StateCall.confirmable(new MapRoutes(context.cluster()).routes()));
        routes.addAll(StateCall.confirmable(new SetRoutes(context.cluster()).routes()));
        routes.addAll(StateCall.confirmable(new CounterRoutes(context.cluster()).routes()));
        routes.addAll(new PartitionRoutes(context.cluster()).routes());
        routes.addAll(new LeaseRoutes(context.cluster()).routes());
        routes.addAll(new ServiceRoutes(context.cluster(), context.agent()).routes());
        routes.addAll(new RegistrationRoutes(context.cluster()).routes());
        routes.addAll(context.agent().extraRoutes().of(context));
        routes.addAll(new ModelRoutes(context.cluster(), context.agent().settings()).routes());
        routes.addAll(new StreamRoutes(context).routes());
        routes.add(OpenApi.route(routes));
        routes.addAll(new ProbeRoutes(context.cluster(), context.agent(), true).routes());
        routes.add(context.metrics().route());
        return routes;
    }
}
