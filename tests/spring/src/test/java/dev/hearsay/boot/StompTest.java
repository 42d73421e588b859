package dev.hearsay.boot;

import static dev.hearsay.boot.Fixtures.eventually;
import static dev.hearsay.boot.Fixtures.node;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.api.Codec;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.core.Config;
import dev.hearsay.spring.HearsayCustomizer;
import dev.hearsay.spring.test.Applications;
import dev.hearsay.spring.test.HearsayTest;
import java.io.IOException;
import java.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageDeliveryException;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.annotation.SendToUser;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.support.ExecutorChannelInterceptor;
import org.springframework.stereotype.Controller;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.server.support.DefaultHandshakeHandler;

/** Three instances of a chat, each with its own Tomcat and a client, and another application in the same pool. */
@HearsayTest(
        value = StompTest.App.class,
        instances = 0,
        properties = {
            "hearsay.stomp.enabled=true",
            "hearsay.transport=tcp",
            "spring.cloud.bus.enabled=false",
            "spring.main.lazy-initialization=true"
        })
class StompTest {
    private static final List<String> USERS = List.of("ann", "ann", "bob");
    private static final List<ConfigurableApplicationContext> instances = new CopyOnWriteArrayList<>();
    private static final List<Cable> cables = new ArrayList<>();

    private final List<StompClient> clients = new ArrayList<>();

    @Controller
    @EnableAutoConfiguration
    @EnableWebSocketMessageBroker
    static class App implements WebSocketMessageBrokerConfigurer, ExecutorChannelInterceptor {
        final AtomicInteger subscriptions = new AtomicInteger();

        @Bean
        static HearsayCustomizer quickVerdictsAndSmallBuffers() {
            // A member that reaches nobody, or lacks CPU, would doubt itself and put its verdicts off.
            Config config = Config.local().toBuilder()
                    .healthMax(1)
                    .measuredHealth(false)
                    .suspicionMaxMult(3)
                    .build();
            return builder -> builder.config(config).messages(MessageConfig.DEFAULTS.withMaxBufferedBytes(32 << 20));
        }

        @Override
        public void registerStompEndpoints(StompEndpointRegistry registry) {
            registry.addEndpoint("/socket").setHandshakeHandler(new DefaultHandshakeHandler() {
                @Override
                protected Principal determineUser(
                        ServerHttpRequest request, WebSocketHandler handler, Map<String, Object> attributes) {
                    return request.getURI()::getQuery;
                }
            });
        }

        @Override
        public void configureMessageBroker(MessageBrokerRegistry registry) {
            registry.setApplicationDestinationPrefixes("/app").enableSimpleBroker("/topic", "/queue", "/user/bob");
            registry.configureBrokerChannel().interceptors(this);
        }

        @Override
        public void configureClientInboundChannel(ChannelRegistration registration) {
            registration.interceptors(this);
        }

        @Override
        public Message<?> preSend(Message<?> message, MessageChannel channel) {
            return new String((byte[]) message.getPayload(), UTF_8).equals("forbidden") ? null : message;
        }

        /** The simple broker sends no receipts. */
        @Override
        public void afterMessageHandled(
                Message<?> message, MessageChannel channel, MessageHandler handler, Exception failure) {
            SimpMessageHeaderAccessor head = SimpMessageHeaderAccessor.wrap(message);
            if (handler instanceof SimpleBrokerMessageHandler
                    && head.getMessageType() == SimpMessageType.SUBSCRIBE
                    && !head.getDestination().startsWith("/user/queue")) {
                subscriptions.incrementAndGet();
            }
        }

        @MessageMapping("/session")
        @SendToUser(destinations = "/queue/inbox", broadcast = false)
        String echo(String payload) {
            return payload;
        }
    }

    @BeforeAll
    static void start(Applications applications) throws IOException {
        startBehindCable(applications, "other");
        for (int i = 0; i < USERS.size(); i++) {
            instances.add(startChat(applications));
        }
    }

    private static ConfigurableApplicationContext startChat(Applications applications) throws IOException {
        return startBehindCable(applications, "chat");
    }

    /** A member without a cable would carry refutations across the split. */
    private static ConfigurableApplicationContext startBehindCable(Applications applications, String name)
            throws IOException {
        Cable cable = new Cable();
        cables.add(cable);
        return applications.start(
                "spring.application.name=" + name,
                "hearsay.bind=" + cable.farEnd(),
                "hearsay.advertise=" + cable.nearEnd());
    }

    @AfterAll
    static void stop(Applications applications) throws IOException {
        instances.parallelStream().forEach(ConfigurableApplicationContext::close);
        applications.get(0).close();
        for (Cable cable : cables) {
            cable.close();
        }
    }

    @BeforeEach
    void connect() throws Exception {
        for (int i = 0; i < USERS.size(); i++) {
            clients.add(new StompClient(instances.get(i), USERS.get(i)));
        }
    }

    private static SimpMessagingTemplate template(int instance) {
        return instances.get(instance).getBean(SimpMessagingTemplate.class);
    }

    /** Ends with a broadcast from the first instance, which none of its earlier messages can follow. */
    private void assertHeard(String... expected) {
        template(0).convertAndSend("/topic/news", "end");
        eventually(() -> assertThat(clients).allMatch(client -> client.heard.contains("end")));
        assertThat(clients).map(client -> String.join(" ", client.heard)).containsExactly(expected);
    }

    @Test
    void a_users_message_reaches_all_their_sessions_and_nobody_else(Applications applications) throws Exception {
        StompClient elsewhere = new StompClient(applications.get(0), "ann");
        template(0).convertAndSendToUser("ann", "/queue/inbox", "for-ann");
        template(0).convertAndSendToUser("bob", "/queue/inbox", "for-bob", Map.of("priority", "high"));
        eventually(() -> assertThat(clients.get(2).heard).isNotEmpty());
        assertThat(clients.get(2).lastHeaders.toSingleValueMap())
                .containsEntry("priority", "high")
                .containsEntry("destination", "/user/queue/inbox")
                .containsEntry("content-type", "text/plain;charset=UTF-8");
        assertHeard("for-ann end", "for-ann end", "for-bob end");
        assertThat(elsewhere.heard).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/queue/*",
                "/queue/**",
                "/queue/{name}",
                "/topic/inbox*",
                "/user/bob/**",
                "/user/bob/queue/inbox"
            })
    void subscriptionOfAnotherUserGetsNoPrivateMessage(String pattern) throws Exception {
        StompClient eve = new StompClient(instances.get(2), "eve");
        clients.add(eve);
        clients.add(new StompClient(instances.get(2), "bob"));
        AtomicInteger subscriptions = instances.get(2).getBean(App.class).subscriptions;
        // The broker sees a user destination twice: as it is, and resolved.
        int expected = subscriptions.get() + (pattern.startsWith("/user") ? 2 : 1);
        eve.session.subscribe(pattern, eve);
        eventually(() -> assertThat(subscriptions).hasValue(expected));

        template(2).convertAndSendToUser("bob", "/queue/inbox", "local");
        template(0).convertAndSendToUser("bob", "/queue/inbox", "relayed");
        template(0).convertAndSendToUser("bob", "/topic/inbox", "unsubscribed");

        assertHeard("end", "end", "local relayed end", "end", "local relayed end");
    }

    @Test
    void brokerOffersHeartbeatsAndDemandsNone() {
        eventually(() -> assertThat(clients.get(0).connected).isNotNull());
        assertThat(clients.get(0).connected.getHeartbeat()).containsExactly(10_000, 0);
    }

    @ParameterizedTest
    @CsvSource({"/topic/price.*, gold end", "/topic/price.#, end"})
    void wildcardsAreThoseOfTheSimpleBroker(String pattern, String heard) {
        AtomicInteger subscriptions = instances.get(2).getBean(App.class).subscriptions;
        int expected = subscriptions.get() + 1;
        clients.get(2).session.subscribe(pattern, clients.get(2));
        eventually(() -> assertThat(subscriptions).hasValue(expected));
        template(0).convertAndSend("/topic/price.eu.gold", "gold");
        assertHeard("end", "end", heard);
    }

    @Test
    void messageInAnUncommittedTransactionIsDelivered() {
        StompHeaders headers = new StompHeaders();
        headers.setDestination("/topic/news");
        headers.set("transaction", "never-committed");
        clients.get(0).session.send(headers, "early");
        eventually(() -> assertThat(clients).allMatch(client -> client.heard.contains("early")));
    }

    @Test
    void a_reply_to_one_session_stays_there() {
        clients.get(0).session.send("/app/session", "mine");
        eventually(() -> assertThat(clients.get(0).heard).isNotEmpty());
        assertHeard("mine end", "end", "end");
    }

    @Test
    void a_clients_message_is_relayed_unless_an_interceptor_stops_it() {
        clients.get(0).session.send("/topic/news", "forbidden");
        clients.get(0).session.send("/user/bob/queue/inbox", "psst");
        clients.get(0).session.send("/topic/news", "hello");
        eventually(() -> assertThat(clients.get(0).heard).isNotEmpty());
        assertHeard("hello end", "hello end", "psst hello end");
    }

    @Test
    void an_oversized_message_fails_at_its_sender_and_reaches_nobody() {
        assertThatThrownBy(() -> template(0).convertAndSend("/topic/news", "x".repeat(Topic.MAX_BYTES)))
                .isInstanceOf(MessageDeliveryException.class)
                .rootCause()
                .hasMessageContaining("1 MiB");
        assertHeard("end", "end", "end");
    }

    @Test
    void a_gap_closes_the_sockets_of_the_instances_that_have_it() {
        node(instances.get(0)).topic("hearsay.stomp/chat", Codec.TEXT).publish("unreadable");
        eventually(() ->
                assertThat(clients).map(client -> client.session.isConnected()).containsExactly(true, false, false));
    }

    @Test
    void messages_from_a_split_arrive_once_and_in_order_and_too_many_are_refused() {
        broadcast(0, 100);
        assertSequences(clients, 100);
        cables.forEach(Cable::cut);
        try {
            broadcast(100, 200);
            assertThatThrownBy(() -> IntStream.range(0, 100)
                            .forEach(i -> template(0).convertAndSend("/topic/bulk", new byte[900_000])))
                    .hasRootCauseInstanceOf(OverloadedException.class);
            String second = node(instances.get(1)).self().name();
            eventually(() -> assertThat(node(instances.get(0))
                            .member(second)
                            .orElseThrow()
                            .status()
                            .live())
                    .isFalse());
            broadcast(200, 300);
            assertThat(clients).allMatch(client -> client.heard.size() <= 500);
        } finally {
            cables.forEach(Cable::mend);
        }
        assertSequences(clients, 300);
    }

    @Test
    void a_rolling_deploy_loses_nothing_for_the_clients_that_stay(Applications applications) throws Exception {
        for (int i = 0; i < USERS.size(); i++) {
            clients.forEach(client -> client.heard.clear());
            ConfigurableApplicationContext successor = startChat(applications);
            StompClient leaving = clients.set(i, new StompClient(successor, USERS.get(i)));
            broadcast(0, 100);
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(instances.get(i)::close);
            for (int number = 0; number < 100; number++) {
                template((i + 1) % USERS.size()).convertAndSend("/topic/news", "meanwhile:" + number);
            }
            stopped.join();
            instances.set(i, successor);
            assertSequences(clients, 100);
            broadcast(100, 200);
            assertSequences(clients, 200);
            clients.forEach(client -> assertSequence(client, "meanwhile:", 100));
            eventually(() -> assertThat(leaving.session.isConnected()).isFalse());
        }
    }

    private static void broadcast(int from, int to) {
        for (int number = from; number < to; number++) {
            for (int i = 0; i < instances.size(); i++) {
                template(i).convertAndSend("/topic/news", i + ":" + number);
            }
        }
    }

    private static void assertSequences(List<StompClient> receivers, int count) {
        receivers.forEach(
                client -> IntStream.range(0, instances.size()).forEach(i -> assertSequence(client, i + ":", count)));
    }

    private static void assertSequence(StompClient client, String prefix, int count) {
        List<String> expected =
                IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
        eventually(() -> assertThat(client.heard.stream()
                        .filter(each -> each.startsWith(prefix))
                        .toList())
                .isEqualTo(expected));
    }
}
