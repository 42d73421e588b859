package dev.hearsay.agent.consul.routes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hearsay.agent.consul.http.ConsulJson;
import dev.hearsay.agent.consul.http.Refusal;
import dev.hearsay.agent.consul.http.Reply;
import dev.hearsay.agent.consul.http.Request;
import dev.hearsay.agent.consul.http.Routes;
import dev.hearsay.agent.service.ServiceDefinitions;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Services;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The writes of {@code /v1/agent}: services, checks, reports of TTL checks, and maintenance. */
public final class RegistrationRoutes {
    private final Services services;

    public RegistrationRoutes(Services services) {
        this.services = services;
    }

    public void addTo(Routes routes) {
        put(
                routes,
                "service/register",
                request -> services.register(ServiceDefinitions.LENIENT.service(request.object())));
        put(routes, "service/deregister/", request -> services.deregister(request.requiredName("service ID")));
        put(routes, "service/maintenance/", request -> maintenance(request, request.requiredName("service ID")));
        put(routes, "maintenance", request -> maintenance(request, Services.WHOLE_MEMBER));
        put(routes, "check/register", this::addCheck);
        put(routes, "check/deregister/", request -> services.removeCheck(request.requiredName("check ID")));
        put(routes, "check/pass/", request -> report(request, HealthStatus.PASSING, request.first("note")));
        put(routes, "check/warn/", request -> report(request, HealthStatus.WARNING, request.first("note")));
        put(routes, "check/fail/", request -> report(request, HealthStatus.CRITICAL, request.first("note")));
        put(routes, "check/update/", this::update);
    }

    private static void put(Routes routes, String path, Function<Request, CompletableFuture<?>> change) {
        routes.command("PUT", "agent/" + path, request -> change.apply(request).thenApply(done -> Reply.empty(200)));
    }

    private CompletableFuture<Void> addCheck(Request request) {
        var definition = ServiceDefinitions.LENIENT.check(request.object());
        return services.addCheck(definition.serviceId(), definition.check());
    }

    private CompletableFuture<Void> maintenance(Request request, String serviceId) {
        if (request.first("enable").isEmpty()) {
            throw new Refusal(400, "Missing value for enable");
        }
        return request.flag("enable")
                ? services.beginMaintenance(serviceId, request.first("reason"))
                : services.endMaintenance(serviceId);
    }

    private CompletableFuture<Void> update(Request request) {
        JsonNode body = request.object();
        return report(request, HealthStatus.of(ConsulJson.text(body, "Status")), ConsulJson.text(body, "Output"));
    }

    private CompletableFuture<Void> report(Request request, HealthStatus status, String output) {
        String id = request.requiredName("check ID");
        return services.report(id, status, output).exceptionallyCompose(failure -> {
            boolean unknown =
                    failure instanceof NoSuchElementException || failure.getCause() instanceof NoSuchElementException;
            // Spring Cloud then registers again. Its older versions do so only on 500, not on 404.
            return CompletableFuture.failedFuture(
                    unknown ? new Refusal(500, "CheckID \"" + id + "\" does not have associated TTL") : failure);
        });
    }
}
