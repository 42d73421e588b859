package dev.hearsay.agent.mcp;

import dev.hearsay.agent.lean.JsonValues;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What one line or one POST carries: a message, or a JSON-RPC batch of them.
 *
 * @param errors the responses to the parts of a batch that are no requests
 */
record Envelope(List<Request> requests, List<Response> errors, boolean isBatch) {
    private static final int MAX_BATCH = 100;

    static Envelope parse(byte[] bytes) throws Request.Malformed {
        Object json;
        try {
            json = JsonValues.read(bytes);
        } catch (IllegalArgumentException e) {
            throw new Request.Malformed(null, RpcError.PARSE_ERROR, "The message is not JSON: " + e.getMessage());
        }
        if (!(json instanceof List<?> batch)) {
            return new Envelope(List.of(Request.of(json)), List.of(), false);
        }
        if (batch.isEmpty() || batch.size() > MAX_BATCH) {
            throw new Request.Malformed(
                    null, RpcError.INVALID_REQUEST, "A batch must have 1 to " + MAX_BATCH + " messages");
        }
        List<Request> requests = new ArrayList<>();
        List<Response> errors = new ArrayList<>();
        for (Object part : batch) {
            try {
                Request request = Request.of(part);
                if (request.isStateless() || request.method().equals("initialize")) {
                    throw new Request.Malformed(
                            request.id(),
                            RpcError.INVALID_REQUEST,
                            "This request cannot be part of a batch: send it alone");
                }
                requests.add(request);
            } catch (Request.Malformed e) {
                errors.add(e.response);
            }
        }
        return new Envelope(requests, errors, true);
    }

    /** Returns the reply that carries these responses; no bytes if there is nothing to say. */
    byte[] reply(List<Response> responses) {
        List<?> all = Stream.concat(responses.stream(), errors.stream())
                .map(Response::message)
                .toList();
        return all.isEmpty() ? new byte[0] : JsonValues.write(isBatch ? all : all.get(0));
    }
}
