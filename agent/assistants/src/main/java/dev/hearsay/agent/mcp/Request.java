package dev.hearsay.agent.mcp;

import static dev.hearsay.agent.lean.JsonValues.fields;

import dev.hearsay.agent.lean.JsonValues;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON-RPC request or notification.
 *
 * @param id a string or a number; null for a notification
 * @param isStateless whether it belongs to the era without a handshake
 */
record Request(@Nullable Object id, String method, Map<?, ?> params, boolean isStateless) {
    /** The most bytes in a message, on either transport. */
    static final int MAX_BYTES = 1 << 20;

    /** How MCP's own keys in {@code _meta} begin. */
    static final String META = "io.modelcontextprotocol/";

    /** A message that is no request, with the response that says so. */
    static final class Malformed extends Exception {
        private static final long serialVersionUID = 1L;

        final transient Response response;

        Malformed(@Nullable Object id, int code, String message) {
            super(message, null, false, false);
            this.response = Response.of(id, new RpcError(code, message));
        }
    }

    static Malformed tooLong() {
        return new Malformed(
                null, RpcError.INVALID_REQUEST, "The message was dropped: it has more than " + MAX_BYTES + " bytes");
    }

    @SuppressWarnings("ReferenceEquality")
    static Request of(Object json) throws Malformed {
        Map<?, ?> message = fields(json);
        Object id = message.get("id");
        if (id != null && !(id instanceof String || id instanceof Number)) {
            throw new Malformed(null, RpcError.INVALID_REQUEST, "id must be a string or a number");
        }
        if (!"2.0".equals(message.get("jsonrpc")) || !(message.get("method") instanceof String method)) {
            throw new Malformed(id, RpcError.INVALID_REQUEST, "A request needs \"jsonrpc\": \"2.0\" and a method");
        }
        Object params = message.get("params");
        if (params != null && params != JsonValues.NULL && !(params instanceof Map)) {
            throw new Malformed(id, RpcError.INVALID_REQUEST, "params must be an object");
        }
        Map<?, ?> meta = fields(fields(params).get("_meta"));
        boolean stateless = method.equals("server/discover") || meta.containsKey(META + "protocolVersion");
        return new Request(id, method, fields(params), stateless);
    }

    @Nullable Object meta(String name) {
        return fields(params.get("_meta")).get(META + name);
    }

    /** Returns what the client calls itself; empty if this request does not say. */
    String client() {
        Object info = isStateless ? meta("clientInfo") : params.get("clientInfo");
        return fields(info).get("name") instanceof String name ? name : "";
    }
}
