package dev.hearsay.node.request;

import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestInterceptor;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.LogLimit;
import dev.hearsay.wire.Capability;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the application's requests through its {@link RequestInterceptor}, if it has one. Any thread. */
public final class Interception implements Feature {
    private static final Logger log = LoggerFactory.getLogger(Interception.class);
    private static final String OWN_PREFIX = "hearsay.";

    private final FeatureContext context;
    private final LogLimit oversizedLines = new LogLimit();
    private final @Nullable RequestInterceptor interceptor;

    public Interception(FeatureContext context) {
        this.context = context;
        this.interceptor = context.setup().interceptor();
    }

    /** See {@link RequestInterceptor#send}. */
    public <R> CompletableFuture<R> send(String name, Function<Map<String, String>, CompletableFuture<R>> send) {
        return interceptor == null || isInternal(name)
                ? send.apply(Collections.emptyMap())
                : interceptor.send(name, headers -> send.apply(limit(name, headers)));
    }

    /** See {@link RequestInterceptor#handle}. */
    public <R> CompletionStage<R> handle(String name, Request<?> request, Callable<CompletionStage<R>> handler)
            throws Exception {
        return interceptor == null || isInternal(name)
                ? handler.call()
                : interceptor.handle(
                        name,
                        request,
                        () -> Objects.requireNonNullElseGet(
                                handler.call(), () -> CompletableFuture.completedFuture(null)));
    }

    /** Returns the headers, or none if the member does not read them. */
    Map<String, String> headersFor(String member, Map<String, String> headers) {
        return headers.isEmpty() || readsHeaders(member) ? headers : Collections.emptyMap();
    }

    private boolean readsHeaders(String member) {
        return context.members()
                .find(member)
                .filter(known -> known.capabilities().contains(Capability.REQUEST_HEADERS))
                .isPresent();
    }

    private Map<String, String> limit(String name, Map<String, String> headers) {
        Map<String, String> kept = Headers.limit(headers);
        if (kept.size() < headers.size()) {
            warn(
                    name,
                    headers.keySet().stream()
                            .filter(key -> !kept.containsKey(key))
                            .toList());
        }
        return kept;
    }

    private synchronized void warn(String name, List<String> omitted) {
        if (oversizedLines.pass(context.loop().nanoTime())) {
            log.warn(
                    "request '{}' is sent without the headers {}: headers may have {} bytes in all{}",
                    name,
                    omitted,
                    RequestInterceptor.MAX_HEADER_BYTES,
                    oversizedLines.takeHeldBack());
        }
    }

    /** Returns whether requests with this name are Hearsay's own. */
    static boolean isInternal(String name) {
        return name.startsWith(OWN_PREFIX);
    }
}
