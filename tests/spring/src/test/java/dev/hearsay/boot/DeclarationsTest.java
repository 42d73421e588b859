package dev.hearsay.boot;

import static dev.hearsay.boot.Fixtures.node;
import static dev.hearsay.boot.Fixtures.runner;
import static dev.hearsay.boot.Fixtures.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.UserEvent;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.spring.HearsayListener;
import dev.hearsay.spring.cloud.HearsayDiscoveryAutoConfiguration;
import dev.hearsay.spring.relay.HearsayRelayAutoConfiguration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.messaging.Message;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.samples.SampleListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.web.client.RestClient;
import org.springframework.web.context.annotation.RequestScope;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A declaration works, or fails the start. */
class DeclarationsTest {
    @EnableAsync
    static class Proxies {}

    static class Streaming {
        @HearsayListener("ask")
        Flux<String> hear(Request<String> request) {
            return Flux.empty();
        }
    }

    static class Flowing {
        @HearsayListener("ask")
        Flow.Publisher<String> hear(Request<String> request) {
            return subscriber -> {};
        }
    }

    static class Wrapping {
        @HearsayListener("ask")
        Message<String> hear(Request<String> request) {
            return MessageBuilder.withPayload("").build();
        }
    }

    static class Nesting {
        @HearsayListener("ask")
        Mono<Mono<String>> hear(Request<String> request) {
            return Mono.empty();
        }
    }

    static class UnusedValue {
        @HearsayListener("ask")
        Mono<String> hear(UserEvent event) {
            return Mono.empty();
        }
    }

    @Async
    static class AsyncValue {
        @HearsayListener("ask")
        String hear(Request<String> request) {
            return "";
        }
    }

    @Async
    static class FinalMethod {
        @HearsayListener("ask")
        final void hear(UserEvent event) {}
    }

    @Async
    static class PrivateMethod {
        @HearsayListener("ask")
        private void hear(UserEvent event) {}
    }

    @RequestScope
    static class PerRequest {
        @HearsayListener("ask")
        void hear(UserEvent event) {}
    }

    static class LoneGap {
        @HearsayListener("ask")
        void hear(Gap gap) {}
    }

    static class Expression {
        @HearsayListener("#{names.first}")
        void hear(UserEvent event) {}
    }

    static Stream<Arguments> faults() {
        return Stream.of(
                Arguments.of(Streaming.class, "collectList"),
                Arguments.of(Flowing.class, "collectList"),
                Arguments.of(Wrapping.class, "only wraps"),
                Arguments.of(Nesting.class, "only wraps"),
                Arguments.of(UnusedValue.class, "must return void"),
                Arguments.of(AsyncValue.class, "is @Async"),
                Arguments.of(FinalMethod.class, "must not be final"),
                Arguments.of(PrivateMethod.class, "visibility"),
                Arguments.of(PerRequest.class, "outside the scope"),
                Arguments.of(LoneGap.class, "never be called"),
                Arguments.of(Expression.class, "use a placeholder"));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void a_listener_that_cannot_work_fails_the_start(Class<?> bean, String advice) {
        runner().withUserConfiguration(Proxies.class, bean)
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining(advice));
    }

    @Scope("prototype")
    static class Prototype extends SampleListener {}

    @RefreshScope
    static class Refreshed extends SampleListener {}

    interface Answering {
        Future<String> ask(Request<String> request);
    }

    static class BehindInterface implements Answering {
        @Async
        @Override
        @HearsayListener("ask")
        public Future<String> ask(Request<String> request) {
            return CompletableFuture.completedFuture("here");
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {SampleListener.class, Prototype.class, Refreshed.class, BehindInterface.class})
    void each_kind_of_bean_listens(Class<?> bean) {
        runner().withConfiguration(AutoConfigurations.of(RefreshAutoConfiguration.class))
                .withUserConfiguration(Proxies.class, bean)
                .run(context -> assertThat(ask(context)).isEqualTo("here"));
    }

    static class Hiding {
        @Bean
        @Lazy
        Object hidden() {
            return new SampleListener();
        }
    }

    @Test
    void a_lazy_bean_whose_type_hides_its_listener_listens_once_it_exists() {
        runner().withUserConfiguration(Hiding.class).run(context -> {
            context.getBean("hidden");
            assertThat(ask(context)).isEqualTo("here");
        });
    }

    static class HidingEagerly {
        @Bean
        Object eager(Cluster cluster) {
            return new SampleListener();
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void only_a_listener_that_starts_late_is_warned_of(CapturedOutput output) {
        runner().withBean(SampleListener.class)
                .run(context -> assertThat(output).doesNotContain("concrete class"));
        runner().withUserConfiguration(HidingEagerly.class)
                .run(context -> assertThat(output).contains("Bean 'eager'", "concrete class"));
        runner().withUserConfiguration(Hiding.class).run(context -> {
            context.getBean("hidden");
            assertThat(output).contains("Bean 'hidden'");
        });
    }

    static class Detached {
        @Async
        @HearsayListener("ask")
        void hear(Request<String> request) {}
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void an_async_listener_without_a_future_is_warned_of(CapturedOutput output) {
        runner().withBean(Detached.class).run(context -> assertThat(output).doesNotContain("@Async"));
        runner().withUserConfiguration(Proxies.class)
                .withBean(Detached.class)
                .run(context -> assertThat(output).contains("Detached#hear is @Async", "CompletableFuture"));
    }

    static class Threads {
        @HearsayListener("ask")
        String ask(Request<String> request) {
            return Thread.currentThread().toString();
        }
    }

    @Test
    void listeners_run_on_virtual_threads_where_boot_would_use_them() {
        runner().withBean(Threads.class)
                .withPropertyValues("spring.threads.virtual.enabled=true")
                .run(context -> assertThat(ask(context)).startsWith("VirtualThread"));
    }

    @ParameterizedTest
    @CsvSource({
        "stomp, '', none, spring.application.name",
        "stomp, shop, none, @EnableWebSocketMessageBroker",
        "stomp, shop, web.socket, spring-boot-starter-websocket",
        "bus, shop, cloud.bus, spring-cloud-bus"
    })
    void a_relay_names_what_it_lacks(String relay, String application, String hidden, String advice) {
        runner().withConfiguration(AutoConfigurations.of(HearsayRelayAutoConfiguration.class))
                .withClassLoader(new FilteredClassLoader("org.springframework." + hidden))
                .withPropertyValues("hearsay." + relay + ".enabled=true", "spring.application.name=" + application)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining(advice));
    }

    static class Balanced {
        @Bean
        @LoadBalanced
        RestClient.Builder services() {
            return RestClient.builder();
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void only_a_caller_is_warned_of_the_missing_load_balancer(CapturedOutput output) {
        var discovery = runner().withConfiguration(AutoConfigurations.of(HearsayDiscoveryAutoConfiguration.class));
        discovery.run(context -> assertThat(output).doesNotContain("load balancer"));
        discovery
                .withUserConfiguration(Balanced.class)
                .run(context -> assertThat(output).contains("spring-cloud-starter-loadbalancer"));
    }

    private static String ask(ApplicationContext context) {
        return node(context).request("app", text("ask"), "").join();
    }
}
