package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.UserEvent;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.topic.TopicMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/** A peer joins and talks while the application's beans are built. */
class EarlyEventsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Cluster peer =
            Hearsay.builder().name("peer").bind("127.0.0.1", 0).start();

    record Order(String item, int count) {}

    @Configuration(proxyBeanMethods = false)
    static class Codecs {
        @Bean
        Codec<Integer> numbers() {
            return Codec.of(number -> new byte[] {number.byteValue()}, bytes -> (int) bytes[0]);
        }

        @Bean
        JsonMapper mapper() {
            return new JsonMapper();
        }
    }

    static class Listeners {
        final List<String> heard = new CopyOnWriteArrayList<>();
        final CompletableFuture<String> reply;

        Listeners(Cluster cluster, Cluster peer) {
            peer.join("127.0.0.1:" + cluster.self().address().getPort()).join().orThrow();
            await().atMost(PATIENCE)
                    .until(() -> peer.topic("orders").subscribers().join().contains("app"));
            List<String> arrived = new CopyOnWriteArrayList<>();
            cluster.onUserEvent(event -> arrived.add(event.name()));
            peer.event("deploy", new byte[0]).join();
            peer.state().map("prices", Codec.TEXT).put("tea", "3").join();
            peer.topic("orders", Codec.TEXT)
                    .publish("{\"item\":\"tea\",\"count\":2}")
                    .join();
            reply = peer.request("app", text("greet"), "you");
            await().atMost(PATIENCE)
                    .until(() -> !arrived.isEmpty()
                            && cluster.state().map("prices", Codec.TEXT).size() == 1);
        }

        @HearsayListener
        void member(MemberEvent event) {
            heard.add(event.kind() + " " + event.member().name());
        }

        @HearsayListener
        void event(UserEvent event) {
            heard.add(event.name());
        }

        @HearsayListener("prices")
        void change(StateChange change) {
            heard.add(change.key().text());
        }

        @HearsayListener("orders")
        void order(TopicMessage<Order> message) {
            heard.add(message.payload().toString());
        }

        @HearsayListener("greet")
        String greet(Request<String> request) throws IOException {
            if (request.payload().isEmpty()) {
                throw new IOException("nobody to greet");
            }
            return "hello " + request.payload() + " from " + request.from();
        }

        @HearsayListener("double")
        CompletableFuture<Integer> twice(Request<Integer> request) {
            return CompletableFuture.completedFuture(2 * request.payload());
        }
    }

    private static RequestType<String, String> text(String name) {
        return RequestType.of(name, Codec.TEXT, Codec.TEXT).withTimeout(PATIENCE);
    }

    @AfterEach
    void stop() {
        peer.close();
    }

    @Test
    void listeners_hear_it_once_when_their_beans_are_ready() {
        Contexts.runner()
                .withPropertyValues("hearsay.name=app")
                .withUserConfiguration(Codecs.class)
                .withInitializer(context -> ((GenericApplicationContext) context)
                        .registerBean(Listeners.class, () -> new Listeners(context.getBean(Cluster.class), peer)))
                .run(context -> {
                    Listeners listeners = context.getBean(Listeners.class);
                    assertThat(listeners.reply.join()).isEqualTo("hello you from peer");
                    await().atMost(PATIENCE)
                            .untilAsserted(() -> assertThat(listeners.heard)
                                    .containsOnlyOnce("JOINED peer", "deploy", "tea", "Order[item=tea, count=2]"));
                    assertThat(peer.request("app", "double", new byte[] {21}).join())
                            .containsExactly(42);
                    assertThat(peer.request("app", text("greet"), ""))
                            .failsWithin(PATIENCE)
                            .withThrowableThat()
                            .withMessageContaining("nobody to greet");
                });
    }

    static class WithoutCodec {
        @HearsayListener("orders")
        void order(TopicMessage<Order> message) {}
    }

    static class WithoutName {
        @HearsayListener
        void order(TopicMessage<String> message) {}
    }

    @Test
    void a_topic_needs_a_name_and_a_codec() {
        Contexts.runner()
                .withBean(WithoutCodec.class)
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("Codec<"));
        Contexts.runner()
                .withBean(WithoutName.class)
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("must name"));
    }
}
