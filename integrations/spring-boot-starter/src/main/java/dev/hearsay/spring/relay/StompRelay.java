package dev.hearsay.spring.relay;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import java.util.Collection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.simp.user.UserDestinationMessageHandler;
import org.springframework.messaging.simp.user.UserDestinationResult;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.messaging.support.InterceptableChannel;

/**
 * Joins the simple brokers of an application's instances through one topic.
 *
 * <p>It is the last interceptor of the two channels that lead to the broker. So it relays only what the application's interceptors have let
 * through, and a message that the topic refuses reaches nobody. Other instances hand the message straight to their brokers, so that no
 * interceptor sees it twice. A message to a user travels with the user's name, and each instance finds its own sessions of that user.
 */
final class StompRelay
        implements ChannelInterceptor, TopicListener<Message<?>>, SmartInitializingSingleton, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StompRelay.class);

    private final String self;
    private final Topic<Message<?>> topic;
    private final TopicSender<Message<?>> sender;
    private final SimpleBrokerMessageHandler broker;
    private final UserDestinationMessageHandler users;
    private final OpenSockets sockets;
    private Cluster.Subscription subscription = () -> {};

    StompRelay(
            Cluster cluster,
            String application,
            SimpleBrokerMessageHandler broker,
            UserDestinationMessageHandler users,
            OpenSockets sockets) {
        this.self = cluster.self().name();
        this.topic = cluster.topic("hearsay.stomp/" + application, new StompCodec());
        this.sender = new TopicSender<>(topic);
        this.broker = broker;
        this.users = users;
        this.sockets = sockets;
    }

    @Override
    public void afterSingletonsInstantiated() {
        // Otherwise a pool of threads writes to each socket, in any order.
        broker.setPreservePublishOrder(true);
        broker.setSubscriptionRegistry(
                new PrivateUserDestinations(broker.getSubscriptionRegistry(), users.getUserDestinationResolver()));
        ((InterceptableChannel) broker.getBrokerChannel()).addInterceptor(this);
        ((InterceptableChannel) broker.getClientInboundChannel()).addInterceptor(this);
        subscription = topic.subscribe(this);
    }

    @Override
    public Message<?> preSend(Message<?> message, MessageChannel channel) {
        if (concernsOthers(message, channel)) {
            sender.send(message);
        }
        return message;
    }

    private boolean concernsOthers(Message<?> message, MessageChannel channel) {
        SimpMessageHeaderAccessor head = SimpMessageHeaderAccessor.wrap(message);
        String destination = head.getDestination();
        boolean resolved = channel.equals(broker.getBrokerChannel())
                && head.containsNativeHeader(SimpMessageHeaderAccessor.ORIGINAL_DESTINATION);
        if (head.getMessageType() != SimpMessageType.MESSAGE || destination == null || resolved) {
            return false;
        }
        UserDestinationResult user = users.getUserDestinationResolver().resolveDestination(message);
        if (user != null) {
            // A session of the addressed user narrows the message to that session. Any other is only the sender's.
            String session = head.getSessionId();
            return session == null
                    || !sockets.contains(session)
                    || !user.getSessionIds().contains(session);
        }
        Collection<String> prefixes = broker.getDestinationPrefixes();
        return prefixes.isEmpty() || prefixes.stream().anyMatch(destination::startsWith);
    }

    @Override
    public void onMessage(TopicMessage<Message<?>> message) {
        if (!message.publisher().equals(self)) {
            broker.handleMessage(message.payload());
            users.handleMessage(message.payload());
        }
    }

    /** The destinations of lost messages are unknown, so every client here may have missed one. */
    @Override
    public void onGap(Gap gap) {
        if (!gap.publisher().equals(self)) {
            log.warn(
                    "Missed {} or more STOMP messages of '{}'. Closing all sockets, so that clients reload",
                    gap.count(),
                    gap.publisher());
            sockets.closeAll();
        }
    }

    @Override
    public void close() {
        subscription.close();
    }
}
