package dev.hearsay.agent.rpc;

import java.util.Set;

/** Refuses the commands that answer for the whole cluster until the agent has joined it. */
final class JoinCheck {
    /** The writes whose effect and answer do not depend on what the agent knows. */
    private static final Set<String> BLIND_WRITES = Set.of("fact-put", "fact-delete", "map-put", "set-add");

    private JoinCheck() {}

    static void apply(RpcCommand command, RpcMap body, RpcServer.Host host) throws RpcException {
        boolean needsCluster = switch (command) {
            case STATE_WRITE -> !BLIND_WRITES.contains(body.text("Operation"));
            case SERVICES_LIST, SERVICES_WATCH, TOPIC_PUBLISH, TOPIC_SUBSCRIBERS, REQUEST, LEASES -> true;
            // A lease is safe at any time. A claim would be granted by an agent that is still alone.
            case LOCK_ACQUIRE -> body.flag("Claim");
            case MODELS_LIST, MODELS_FETCH -> true;
            default -> command.wireName().startsWith("state-");
        };
        String reason = needsCluster ? host.joining(true) : "";
        if (!reason.isEmpty()) {
            throw new RpcException(reason + ": try again");
        }
    }
}
