package dev.hearsay.agent.http.routes;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.Json;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.service.DefinitionException;
import dev.hearsay.agent.service.ServiceDefinitions;
import dev.hearsay.api.service.Registration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A service to register, with the fields of a definition file. This record gives the shape, and {@link ServiceDefinitions} the meaning. */
record ServiceDefinitionBody(
        @Field("What clients look up") String name,

        @Field(value = "Unique within this agent; the name by default", optional = true) @Nullable String id,

        @Field(value = "A host name or an IP address; this agent's by default", optional = true) @Nullable String address,

        @Field(value = "0 to 65535", optional = true) @Nullable Integer port,

        @Field(value = "Words to filter by", optional = true) @Nullable List<String> tags,

        @Field(value = "Metadata", optional = true) @Nullable Map<String, String> meta,

        @Field(value = "Its share of the calls", optional = true) @Nullable WeightsBody weights,

        @Field(value = "One health check", optional = true) @Nullable CheckDefinitionBody check,

        @Field(value = "Several health checks", optional = true) @Nullable List<CheckDefinitionBody> checks) {

    /** An instance's share of the calls. */
    record WeightsBody(
            @Field(value = "While it passes; 1 by default", optional = true) @Nullable Integer passing,

            @Field(value = "While it has a warning; 1 by default", optional = true) @Nullable Integer warning) {}

    /** A health check. It has one of http, tcp, grpc, args and ttl. */
    record CheckDefinitionBody(
            @Field(value = "Unique within this agent; made from the service's id by default", optional = true) @Nullable String id,

            @Field(value = "A name for people", optional = true) @Nullable String name,

            @Field(value = "Notes for people", optional = true) @Nullable String notes,

            @Field(value = "A URL to request", optional = true) @Nullable String http,

            @Field(value = "With http: the method; GET by default", optional = true) @Nullable String method,

            @Field(value = "With http: headers", optional = true) @Nullable Map<String, List<String>> header,

            @Field(value = "With http: the body", optional = true) @Nullable String body,

            @Field(value = "With http: whether a redirect is critical instead of being followed", optional = true)
            @Nullable Boolean disableRedirects,

            @Field(value = "HOST:PORT to connect to", optional = true) @Nullable String tcp,

            @Field(value = "HOST:PORT or HOST:PORT/SERVICE to ask for its health", optional = true) @Nullable String grpc,

            @Field(value = "With grpc: whether to use TLS", optional = true) @Nullable Boolean grpcUseTls,

            @Field(value = "Whether to accept any certificate", optional = true) @Nullable Boolean tlsSkipVerify,

            @Field(value = "The name to ask for in TLS and to expect in the certificate", optional = true) @Nullable String tlsServerName,

            @Field(value = "A program and its arguments, if the agent allows script checks", optional = true) @Nullable List<String> args,

            @Field(value = "How long a report counts, as 30s", optional = true) @Nullable String ttl,

            @Field(value = "The time between two runs, as 10s", optional = true) @Nullable String interval,

            @Field(value = "How long a run may take", optional = true) @Nullable String timeout,

            @Field(value = "The status before the first result; critical by default", optional = true) @Nullable String status,

            @Field(value = "How many good results in a row end a critical status", optional = true) @Nullable Integer successBeforePassing,

            @Field(value = "How many bad results in a row make it critical", optional = true) @Nullable Integer failuresBeforeCritical,

            @Field(value = "How long it may be critical before the service is removed; raised to 1m", optional = true)
            @Nullable String deregisterCriticalServiceAfter) {}

    Registration registration() throws Problem {
        try {
            return ServiceDefinitions.STRICT.service(Json.tree(this));
        } catch (DefinitionException e) {
            // This interface writes checks[0].ttl as checks/0/ttl.
            String field = e.field().replace("]", "").replaceAll("[.\\[]", "/");
            throw field.isEmpty() ? Call.refusal(e) : Problem.invalid(field, e.rule());
        }
    }
}
