package dev.hearsay.boot;

import static dev.hearsay.boot.Fixtures.PATIENCE;
import static dev.hearsay.boot.Fixtures.eventually;
import static dev.hearsay.boot.Fixtures.node;
import static dev.hearsay.boot.Fixtures.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.message.Refusal;
import dev.hearsay.api.message.RefusedException;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestInterceptor;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.spring.HearsayCodecs;
import dev.hearsay.spring.HearsayListener;
import dev.hearsay.spring.test.Applications;
import dev.hearsay.spring.test.HearsayTest;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Calls from one application to the listeners of another, with a strict mapper, lazy beans and tracing. */
@HearsayTest(
        value = ListenerCallsTest.App.class,
        properties = {
            "spring.main.web-application-type=none",
            "spring.main.lazy-initialization=true",
            "spring.cloud.bus.enabled=false",
            "spring.jackson.deserialization.fail-on-unknown-properties=true",
            "spring.jackson.property-naming-strategy=SNAKE_CASE",
            "spring.jackson2.deserialization.fail-on-unknown-properties=true",
            "spring.jackson2.property-naming-strategy=SNAKE_CASE"
        })
class ListenerCallsTest {
    private static final Price TEA = new Price("tea", 3);
    private static ApplicationContext caller;
    private static ApplicationContext handler;

    record Price(String itemName, int cents) {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableAsync
    @Import({Results.class, Advised.class, Inheriting.class, Stopped.class})
    static class App {
        @Bean
        Partitions partitions(Cluster cluster) {
            return cluster.partitions()
                    .amongAll()
                    .onRequest(text("trace"), request -> MDC.get("traceId"))
                    .build();
        }

        @Bean
        RequestInterceptor user() {
            return new Passing("user");
        }

        @Bean
        RequestInterceptor tenant() {
            return new Passing("tenant");
        }

        @Bean
        Codec<Price> prices(HearsayCodecs codecs) {
            return codecs.of(Price.class);
        }
    }

    /** Carries one value of the MDC to the handler. */
    record Passing(String key) implements RequestInterceptor {
        @Override
        public <R> CompletableFuture<R> send(String name, Function<Map<String, String>, CompletableFuture<R>> send) {
            return send.apply(MDC.get(key) == null ? Map.of() : Map.of(key, MDC.get(key)));
        }

        @Override
        public <R> CompletionStage<R> handle(String name, Request<?> request, Callable<CompletionStage<R>> handler)
                throws Exception {
            MDC.put(key, request.headers().get(key) + (MDC.get("traceId") == null ? " untraced" : " traced"));
            try {
                return handler.call();
            } finally {
                MDC.remove(key);
            }
        }
    }

    static class Results {
        final List<String> heard = new CopyOnWriteArrayList<>();
        final CompletableFuture<String> topicTrace = new CompletableFuture<>();

        @HearsayListener("value")
        Price value(Request<Price> request) {
            return request.payload();
        }

        @HearsayListener("optional")
        Optional<Price> optional(Request<Price> request) {
            return Optional.of(request.payload()).filter(TEA::equals);
        }

        @HearsayListener("mono")
        Mono<Price> mono(Request<Price> request) {
            return Mono.just(request.payload()).filter(TEA::equals).publishOn(Schedulers.parallel());
        }

        @HearsayListener("stage")
        CompletionStage<Price> stage(Request<Price> request) {
            return CompletableFuture.completedStage(request.payload());
        }

        @HearsayListener("future")
        Future<Price> future(Request<Price> request) {
            return ForkJoinPool.commonPool().submit(request::payload);
        }

        @HearsayListener("failing")
        Mono<Price> failing(Request<String> request) {
            return Mono.error(new IOException("sold out"));
        }

        @HearsayListener("refusing")
        Price refusing(Request<String> request) {
            throw new Refusal("sold_out", "no tea is left");
        }

        @HearsayListener("version")
        Mono<String> version(IncomingQuery query) {
            return Mono.just("1.4");
        }

        @HearsayListener("prices")
        Flux<Void> price(TopicMessage<Price> message) {
            return Mono.delay(Duration.ofMillis(message.payload().cents()))
                    .doOnNext(tick -> heard.add(message.payload().itemName()))
                    .then()
                    .flux();
        }

        @HearsayListener("prices")
        void missed(Gap gap) {
            heard.add("gap " + gap.first());
        }

        @HearsayListener("trace")
        String trace(Request<String> request) {
            return MDC.get("traceId");
        }

        @HearsayListener("context")
        String context(Request<String> request) {
            return MDC.get("user") + ", " + MDC.get("tenant");
        }

        @HearsayListener("reactive-trace")
        Mono<String> reactiveTrace(Request<String> request) {
            return Mono.delay(Duration.ofMillis(1)).handle((tick, sink) -> sink.next(MDC.get("traceId")));
        }

        @HearsayListener("trace")
        void traceOfTopic(TopicMessage<String> message) {
            topicTrace.complete(MDC.get("traceId"));
        }
    }

    static class Advised {
        @Async
        @HearsayListener("async")
        public Future<Price> async(Request<Price> request) {
            assertThat(Thread.currentThread().getName()).doesNotStartWith("hearsay");
            return CompletableFuture.completedFuture(request.payload());
        }
    }

    abstract static class Generic<T> {
        @HearsayListener("generic")
        String describe(Request<List<T>> request) {
            return request.payload().toString();
        }
    }

    static class Inheriting extends Generic<Price> {}

    static class Stopped implements ObservationHandler<Observation.Context> {
        final List<String> failures = new CopyOnWriteArrayList<>();
        final List<String> refusals = new CopyOnWriteArrayList<>();

        @Override
        public boolean supportsContext(Observation.Context context) {
            return true;
        }

        @Override
        public void onStop(Observation.Context context) {
            if (context.getError() != null) {
                failures.add(
                        context.getName() + " " + context.getError().getClass().getSimpleName());
            } else if (context.getHighCardinalityKeyValue("refusal") != null) {
                refusals.add(context.getName() + " "
                        + context.getHighCardinalityKeyValue("refusal").getValue());
            }
        }
    }

    @BeforeAll
    static void find(Applications applications) {
        caller = applications.get(0);
        handler = applications.get(1);
    }

    private static <Q, R> R ask(RequestType<Q, R> type, Q payload) {
        return node(caller)
                .request("instance-1", type.withTimeout(PATIENCE), payload)
                .join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"value", "optional", "mono", "stage", "future", "async"})
    void each_kind_of_result_becomes_the_reply(String name) {
        assertThat(ask(caller.getBean(HearsayCodecs.class).request(name, Price.class, Price.class), TEA))
                .isEqualTo(TEA);
    }

    @ParameterizedTest
    @ValueSource(strings = {"optional", "mono"})
    void an_empty_result_is_read_as_an_empty_optional(String name) {
        Codec<Optional<Price>> reply = caller.getBean(HearsayCodecs.class).of(new ParameterizedTypeReference<>() {});
        assertThat(ask(RequestType.of(name, Codec.TEXT, reply), "{}")).isEmpty();
    }

    @Test
    void a_failed_mono_fails_the_request_and_its_observations() {
        assertThatThrownBy(() -> ask(text("failing"), "")).hasMessageContaining("sold out");
        eventually(() -> {
            assertThat(handler.getBean(Stopped.class).failures)
                    .contains("hearsay.listener IOException", "hearsay.server.requests IOException");
            assertThat(caller.getBean(Stopped.class).failures)
                    .contains("hearsay.client.requests HandlerFailedException");
        });
    }

    @Test
    void a_refusal_reaches_the_caller_and_is_no_error_of_its_observations() {
        assertThatThrownBy(() -> ask(text("refusing"), ""))
                .cause()
                .isInstanceOfSatisfying(RefusedException.class, refused -> {
                    assertThat(refused.code()).isEqualTo("sold_out");
                    assertThat(refused.reason()).isEqualTo("no tea is left");
                });
        eventually(() -> {
            assertThat(handler.getBean(Stopped.class).refusals)
                    .contains("hearsay.listener sold_out", "hearsay.server.requests sold_out");
            assertThat(caller.getBean(Stopped.class).refusals).contains("hearsay.client.requests sold_out");
        });
    }

    @Test
    void a_mono_answers_a_query() {
        var result = node(caller)
                .query(QueryRequest.named("version").withTimeout(Duration.ofSeconds(30)))
                .join();
        assertThat(result.answers().get("instance-1").text()).isEqualTo("1.4");
    }

    @Test
    void json_has_the_mappers_names_and_may_have_more_or_fewer_fields() {
        assertThat(ask(text("generic"), "[{\"item_name\":\"tea\",\"organic\":true}]"))
                .isEqualTo("[Price[itemName=tea, cents=0]]");
    }

    @Test
    void a_reactive_listener_keeps_the_order_and_an_unreadable_message_is_a_gap() {
        Topic<Price> prices =
                node(caller).topic("prices", caller.getBean(HearsayCodecs.class).of(Price.class));
        var _ = prices.publish(new Price("slow", 200));
        var _ = node(caller).topic("prices", Codec.TEXT).publish("no JSON");
        var _ = prices.publish(new Price("quick", 0));
        eventually(() -> assertThat(handler.getBean(Results.class).heard).containsExactly("slow", "gap 2", "quick"));
    }

    @Test
    void a_trace_follows_requests_and_a_topic_starts_its_own() {
        Partitions partitions = caller.getBean(Partitions.class);
        eventually(() -> assertThat(remoteKey(partitions)).isPresent());
        Observation.createNotStarted("test", caller.getBean(ObservationRegistry.class))
                .observe(() -> {
                    String trace = MDC.get("traceId");
                    assertThat(trace).isNotBlank();
                    assertThat(ask(text("trace"), "")).isEqualTo(trace);
                    assertThat(ask(text("reactive-trace"), "")).isEqualTo(trace);
                    assertThat(partitions
                                    .request(remoteKey(partitions).orElseThrow(), text("trace"), "")
                                    .join())
                            .isEqualTo(trace);
                    var _ = node(caller).topic("trace", Codec.TEXT).publish("");
                    assertThat(handler.getBean(Results.class).topicTrace)
                            .succeedsWithin(PATIENCE)
                            .isNotNull()
                            .isNotEqualTo(trace);
                });
    }

    @Test
    void all_interceptors_of_the_application_run_within_the_trace() {
        MDC.setContextMap(Map.of("user", "ann", "tenant", "acme"));
        try {
            assertThat(ask(text("context"), "")).isEqualTo("ann traced, acme traced");
        } finally {
            MDC.clear();
        }
    }

    private static Optional<String> remoteKey(Partitions partitions) {
        var map = partitions.map();
        return IntStream.range(0, 100)
                .mapToObj(i -> "key" + i)
                .filter(key -> map.ownersOf(map.partition(key)).indexOf("instance-1") == 0)
                .findFirst();
    }
}
