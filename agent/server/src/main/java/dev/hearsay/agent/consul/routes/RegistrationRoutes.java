package dev.hearsay.agent.consul.routes;

import dev.hearsay.agent.consul.http.ConsulJson;
import dev.hearsay.agent.consul.http.Refusal;
import dev.hearsay.agent.consul.http.Reply;
import dev.hearsay.agent.consul.http.Request;
import dev.hearsay.agent.consul.http.Routes;
import dev.hearsay.agent.service.AgentServices;
import dev.hearsay.agent.service.DefinitionException;
import dev.hearsay.agent.service.ServiceDefinitions;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Services;
import java.util.HashSet;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** The writes of {@code /v1/agent}: services, checks, reports of TTL checks, and maintenance. */
public final class RegistrationRoutes {
    /** The most distinct warnings that are logged. A guess. */
    private static final int MAX_WARNINGS = 64;

    private static final Logger LOG = LoggerFactory.getLogger(RegistrationRoutes.class);

    private final AgentServices services;

    /** The warnings that have been logged. Clients repeat their registrations. */
    private final Set<String> warned = new HashSet<>();

    public RegistrationRoutes(AgentServices services) {
        this.services = services;
    }

    public void addTo(Routes routes) {
        put(routes, "service/register", this::register);
        put(
                routes,
                "service/deregister/",
                request -> remove(request, "service", services.as(request.token())::deregister));
        put(routes, "service/maintenance/", request -> maintenance(request, request.requiredName("service ID")));
        put(routes, "maintenance", request -> maintenance(request, Services.WHOLE_MEMBER));
        put(routes, "check/register", this::addCheck);
        put(
                routes,
                "check/deregister/",
                request -> remove(request, "check", services.as(request.token())::removeCheck));
        put(routes, "check/pass/", request -> report(request, HealthStatus.PASSING, request.first("note")));
        put(routes, "check/warn/", request -> report(request, HealthStatus.WARNING, request.first("note")));
        put(routes, "check/fail/", request -> report(request, HealthStatus.CRITICAL, request.first("note")));
        put(routes, "check/update/", this::update);
    }

    private static void put(Routes routes, String path, Function<Request, CompletableFuture<?>> change) {
        routes.command("PUT", "agent/" + path, request -> change.apply(request).thenApply(done -> Reply.empty(200)));
    }

    private CompletableFuture<Void> register(Request request) {
        Registration registration = ServiceDefinitions.LENIENT.service(request.object(), this::warn);
        return request.flag("replace-existing-checks")
                ? services.as(request.token()).register(registration)
                : services.as(request.token()).registerKeepingChecks(registration);
    }

    private void warn(DefinitionException ignored) {
        if (warned.size() < MAX_WARNINGS && warned.add(String.valueOf(ignored.getMessage()))) {
            LOG.warn("A client's registration has a field that is ignored: {}", ignored.getMessage());
        }
    }

    /** Answers 404 for an unknown id. A client that has reached the wrong agent must learn that nothing was removed. */
    private static CompletableFuture<Void> remove(
            Request request, String kind, Function<String, CompletableFuture<Boolean>> removal) {
        String id = request.requiredName(kind + " ID");
        return removal.apply(id).thenAccept(known -> {
            if (!known) {
                throw new Refusal(
                        404,
                        "Unknown " + kind + " ID \"" + id + "\". Send the ID, not the name, to the agent that has the "
                                + kind);
            }
        });
    }

    private CompletableFuture<Void> addCheck(Request request) {
        var definition = ServiceDefinitions.LENIENT.check(request.object(), this::warn);
        return services.as(request.token()).addCheck(definition.serviceId(), definition.check());
    }

    private CompletableFuture<Void> maintenance(Request request, String serviceId) {
        if (request.first("enable").isEmpty()) {
            throw new Refusal(400, "Missing value for enable");
        }
        return request.flag("enable")
                ? services.as(request.token()).beginMaintenance(serviceId, request.first("reason"))
                : services.as(request.token()).endMaintenance(serviceId);
    }

    private CompletableFuture<Void> update(Request request) {
        JsonNode body = request.object();
        return report(request, HealthStatus.of(ConsulJson.text(body, "Status")), ConsulJson.text(body, "Output"));
    }

    private CompletableFuture<Void> report(Request request, HealthStatus status, String output) {
        String id = request.requiredName("check ID");
        return services.as(request.token()).report(id, status, output).exceptionallyCompose(failure -> {
            boolean unknown =
                    failure instanceof NoSuchElementException || failure.getCause() instanceof NoSuchElementException;
            // Spring Cloud then registers again. Its older versions do so only on 500, not on 404.
            return CompletableFuture.failedFuture(
                    unknown ? new Refusal(500, "CheckID \"" + id + "\" does not have associated TTL") : failure);
        });
    }
}
