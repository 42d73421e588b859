package dev.hearsay.spring;

import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestInterceptor;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Observes both ends of a request. Micrometer Tracing makes spans of that, and writes and reads the headers. */
@Order(Ordered.HIGHEST_PRECEDENCE) // The application's interceptors run within the span.
final class RequestTracing implements RequestInterceptor, SmartInitializingSingleton {
    private final ObjectProvider<ObservationRegistry> registries;

    /** Found late, because the registry's meters depend on the cluster. */
    private volatile ObservationRegistry registry = ObservationRegistry.NOOP;

    RequestTracing(ObjectProvider<ObservationRegistry> registries) {
        this.registries = registries;
    }

    @Override
    public void afterSingletonsInstantiated() {
        registries.ifUnique(found -> registry = found);
    }

    @Override
    public <R> CompletableFuture<R> send(String name, Function<Map<String, String>, CompletableFuture<R>> send) {
        Map<String, String> headers = new HashMap<>();
        SenderContext<Map<String, String>> context =
                new SenderContext<>((carrier, key, value) -> headers.put(key, value), Kind.CLIENT);
        context.setCarrier(headers);
        return Observations.observe(observation("hearsay.client.requests", name, context), () -> send.apply(headers));
    }

    @Override
    public <R> CompletionStage<R> handle(String name, Request<?> request, Callable<CompletionStage<R>> handler)
            throws Exception {
        ReceiverContext<Map<String, String>> context = new ReceiverContext<>(Map::get, Kind.SERVER);
        context.setCarrier(request.headers());
        return Observations.observe(
                observation("hearsay.server.requests", name, context).highCardinalityKeyValue("from", request.from()),
                handler::call);
    }

    private Observation observation(String side, String request, Observation.Context context) {
        return Observation.createNotStarted(side, () -> context, registry)
                .contextualName(request)
                .lowCardinalityKeyValue("request", request);
    }
}
