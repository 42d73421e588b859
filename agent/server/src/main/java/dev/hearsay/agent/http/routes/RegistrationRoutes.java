package dev.hearsay.agent.http.routes;

import static dev.hearsay.api.service.Services.WHOLE_MEMBER;
import static io.netty.handler.codec.http.HttpMethod.DELETE;
import static io.netty.handler.codec.http.HttpMethod.POST;
import static io.netty.handler.codec.http.HttpMethod.PUT;

import dev.hearsay.agent.access.Scope;
import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.routes.StateCall.WrittenBody;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.service.AgentServices;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Services;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Changes the services of this agent: registration, reports of TTL checks, and maintenance. */
record RegistrationRoutes(Cluster cluster) {
    private static final String SERVICE_MAINTENANCE = "/v1/agent/services/{id}/maintenance";
    private static final String MAINTENANCE = "/v1/agent/maintenance";

    /** The ids that later requests need. */
    record RegisteredBody(
            @Field("The id of the service") String id,
            @Field("The ids of its checks") List<String> checks) {}

    /** What a program says of its health. */
    record ReportBody(
            @Field("passing, warning or critical") String status,

            @Field(value = "Why; cut to 512 bytes", optional = true) @Nullable String output) {}

    /** Why there is maintenance. */
    record MaintenanceBody(
            @Field(value = "Why; cut to 512 bytes", optional = true) @Nullable String reason) {}

    List<Route> routes() {
        return List.of(
                Route.of(
                                POST,
                                "/v1/agent/services",
                                "Registers a service, or replaces the one with its id",
                                this::register)
                        .takes(ServiceDefinitionBody.class)
                        .answers(200, RegisteredBody.class),
                Route.of(DELETE, "/v1/agent/services/{id}", "Deregisters a service of this agent", this::deregister)
                        .answers(200, WrittenBody.class),
                Route.of(PUT, "/v1/agent/checks/{id}", "Reports the status of a TTL check", this::report)
                        .takes(ReportBody.class)
                        .answers(200, WrittenBody.class),
                Route.of(PUT, SERVICE_MAINTENANCE, "Makes a service critical", e -> beginMaintenance(e, e.path("id")))
                        .mayTake(MaintenanceBody.class)
                        .answers(200, WrittenBody.class),
                Route.of(DELETE, SERVICE_MAINTENANCE, "Ends its maintenance", e -> endMaintenance(e, e.path("id")))
                        .answers(200, WrittenBody.class),
                Route.of(PUT, MAINTENANCE, "Makes all services here critical", e -> beginMaintenance(e, WHOLE_MEMBER))
                        .mayTake(MaintenanceBody.class)
                        .answers(200, WrittenBody.class),
                Route.of(DELETE, MAINTENANCE, "Ends this agent's maintenance", e -> endMaintenance(e, WHOLE_MEMBER))
                        .answers(200, WrittenBody.class));
    }

    private void register(Call call) throws IOException, Problem {
        Registration registration = call.body(ServiceDefinitionBody.class).registration();
        StateCall state = new StateCall(cluster, call);
        state.awaitServices(services(call).register(registration));
        List<String> checks = registration.checks().stream().map(Check::id).toList();
        call.reply(200, new RegisteredBody(registration.service().id(), checks));
    }

    private void deregister(Call call) throws IOException, Problem {
        String id = call.path("id");
        StateCall state = new StateCall(cluster, call);
        if (!state.awaitServices(services(call).deregister(id))) {
            throw new Problem(404, "not_found", "this agent has no service with the id '" + id + "'");
        }
        call.reply(200, new WrittenBody(true));
    }

    private void report(Call call) throws IOException, Problem {
        ReportBody report = call.body(ReportBody.class);
        HealthStatus status = ServiceRoutes.status(report.status());
        String output = Objects.requireNonNullElse(report.output(), "");
        change(call, services -> services.report(call.path("id"), status, output));
    }

    private void beginMaintenance(Call call, String serviceId) throws IOException, Problem {
        String reason =
                Objects.requireNonNullElse(call.body(MaintenanceBody.class).reason(), "");
        change(call, services -> services.beginMaintenance(serviceId, reason));
    }

    private void endMaintenance(Call call, String serviceId) throws IOException, Problem {
        change(call, services -> services.endMaintenance(serviceId));
    }

    private void change(Call call, Function<Services, CompletableFuture<Void>> change) throws IOException, Problem {
        StateCall state = new StateCall(cluster, call);
        state.awaitServices(change.apply(services(call)));
        call.reply(200, new WrittenBody(true));
    }

    private Services services(Call call) {
        if (cluster.services() instanceof AgentServices services) {
            return services.as(call.token());
        }
        call.token().require(Scope.ADMIN);
        return cluster.services();
    }
}
