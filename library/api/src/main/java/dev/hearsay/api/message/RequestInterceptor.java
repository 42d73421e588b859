package dev.hearsay.api.message;

import static java.util.Objects.requireNonNull;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Surrounds a member's requests, one-way messages and requests to keys, so that a context such as a trace can follow them in headers. It
 * does not see Hearsay's own requests, whose names begin with {@code hearsay.}. Several threads call it at once.
 *
 * <p>Headers go only to members that have an interceptor too. Any other member gets the request without them.
 */
public interface RequestInterceptor {
    /** The most bytes in a request's headers: names and values in UTF-8, and 4 for each header. The largest are left out, with a warning. */
    int MAX_HEADER_BYTES = 2048;

    /**
     * Sends a request, on its caller's thread. The caller gets what this method returns or throws.
     *
     * @param send sends the request with the given headers. Call it once, and return its future, so that the caller can cancel it
     */
    <R> CompletableFuture<R> send(String name, Function<Map<String, String>, CompletableFuture<R>> send);

    /**
     * Handles a request, on the handler's thread.
     *
     * @param request has the sender's {@linkplain Request#headers headers}
     * @param handler runs the handler. Call it once, and return its stage
     * @throws Exception to fail the request, as the handler may
     */
    <R> CompletionStage<R> handle(String name, Request<?> request, Callable<CompletionStage<R>> handler)
            throws Exception;

    /**
     * Returns an interceptor in which this one surrounds another, at the caller and at the handler. A request has the headers
     * of both. If both set a header, the inner one's value counts.
     */
    default RequestInterceptor andThen(RequestInterceptor inner) {
        requireNonNull(inner, "inner is null");
        RequestInterceptor outer = this;
        return new RequestInterceptor() {
            @Override
            public <R> CompletableFuture<R> send(
                    String name, Function<Map<String, String>, CompletableFuture<R>> send) {
                return outer.send(
                        name,
                        outerHeaders -> inner.send(name, innerHeaders -> {
                            Map<String, String> headers = new LinkedHashMap<>(outerHeaders);
                            headers.putAll(innerHeaders);
                            return send.apply(headers);
                        }));
            }

            @Override
            public <R> CompletionStage<R> handle(String name, Request<?> request, Callable<CompletionStage<R>> handler)
                    throws Exception {
                return outer.handle(name, request, () -> inner.handle(name, request, handler));
            }
        };
    }
}
