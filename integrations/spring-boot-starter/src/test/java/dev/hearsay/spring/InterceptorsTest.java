package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestInterceptor;
import dev.hearsay.api.message.RequestType;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InterceptorsTest {
    private static final RequestType<String, String> HEADERS = RequestType.of("headers", Codec.TEXT, Codec.TEXT);

    private record Header(String name) implements RequestInterceptor {
        @Override
        public <R> CompletableFuture<R> send(String type, Function<Map<String, String>, CompletableFuture<R>> send) {
            return send.apply(Map.of(name, ""));
        }

        @Override
        public <R> CompletionStage<R> handle(String type, Request<?> request, Callable<CompletionStage<R>> handler)
                throws Exception {
            return handler.call();
        }
    }

    /** The starter's tracing is a fallback bean. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void one_bean_replaces_a_fallback_and_a_primary_one_all_others(boolean primary) {
        Contexts.runner()
                .withBean("own", Header.class, () -> new Header("own"), bean -> bean.setPrimary(primary))
                .withBean("other", Header.class, () -> new Header("other"), bean -> bean.setFallback(!primary))
                .run(context -> {
                    Cluster cluster = context.getBean(Cluster.class);
                    cluster.onRequest(
                            HEADERS,
                            request -> String.join(",", request.headers().keySet()));

                    assertThat(cluster.request(cluster.self().name(), HEADERS, "")
                                    .join())
                            .isEqualTo("own");
                });
    }
}
