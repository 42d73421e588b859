package dev.hearsay.agent.consul.routes;

import dev.hearsay.agent.consul.http.Refusal;
import dev.hearsay.agent.consul.http.Request;
import java.util.List;

/** Refuses the parts of Consul that would mislead a client if they were ignored. */
public record Unsupported(String datacenter, boolean allowConsistent) {
    private static final List<String> CONSENSUS_PARAMETERS = List.of("cas", "acquire", "release");
    private static final List<String> CONSENSUS_PATHS =
            List.of("/v1/session", "/v1/txn", "/v1/snapshot", "/v1/operator/raft");
    private static final List<String> CATALOG_WRITES = List.of("/v1/catalog/register", "/v1/catalog/deregister");
    private static final List<String> TENANCY_PARAMETERS = List.of("ns", "partition", "peer");

    /** Throws a {@link Refusal} if the request asks for one of them. */
    public void refuse(Request request) {
        refuseConsensus(request);
        if (CATALOG_WRITES.contains(request.path())) {
            throw new Refusal(
                    501,
                    "A service belongs to the agent that registers it: use /v1/agent/service/register, with an Address if it runs elsewhere");
        }
        String dc = request.first("dc");
        if (!dc.isEmpty() && !dc.equalsIgnoreCase(datacenter)) {
            throw new Refusal(
                    500,
                    "No path to datacenter \"" + dc + "\": this agent is in \"" + datacenter
                            + "\" and reaches no other");
        }
        for (String parameter : TENANCY_PARAMETERS) {
            if (!request.first(parameter).isEmpty() && !request.first(parameter).equals("default")) {
                throw new Refusal(
                        400,
                        "Invalid query parameter \"" + parameter
                                + "\": Hearsay has no namespaces, partitions or peers");
            }
        }
    }

    private void refuseConsensus(Request request) {
        if (request.flag("consistent") && !allowConsistent) {
            throw new Refusal(
                    501,
                    "?consistent needs consensus, which Hearsay does not have. To answer such reads from this agent's memory, start it with -consul-allow-consistent");
        }
        for (String parameter : CONSENSUS_PARAMETERS) {
            if (request.has(parameter)) {
                throw Refusal.needsConsensus("?" + parameter);
            }
        }
        for (String path : CONSENSUS_PATHS) {
            if (request.path().startsWith(path)) {
                throw Refusal.needsConsensus(path);
            }
        }
    }
}
