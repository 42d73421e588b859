package dev.hearsay.agent.mcp;

import static dev.hearsay.agent.lean.GoJson.object;

import dev.hearsay.agent.lean.JsonValues;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON-RPC response.
 *
 * @param errorCode 0 for a result
 */
record Response(Map<String, Object> message, int errorCode) {
    static Response of(@Nullable Object id, Map<String, Object> result) {
        return new Response(object("jsonrpc", "2.0", "id", id, "result", result), 0);
    }

    /** Makes an error. MCP leaves out an id that could not be read, where JSON-RPC has null. */
    static Response of(@Nullable Object id, RpcError error) {
        Map<String, Object> body = object(
                "code", error.code, "message", error.getMessage(), "data", error.data.isEmpty() ? null : error.data);
        return new Response(object("jsonrpc", "2.0", "id", id, "error", body), error.code);
    }

    byte[] bytes() {
        return JsonValues.write(message);
    }
}
