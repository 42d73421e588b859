package dev.hearsay.spring.relay;

import java.security.Principal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.springframework.messaging.Message;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.broker.SubscriptionRegistry;
import org.springframework.messaging.simp.user.UserDestinationResolver;
import org.springframework.messaging.simp.user.UserDestinationResult;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/**
 * Makes the simple broker deliver a user's messages to that user's sessions only. Thread-safe.
 *
 * <p>Spring resolves {@code /user/bob/queue/inbox} to a destination for each of Bob's sessions, such as
 * {@code /queue/inbox-user42}. The broker treats these like any other, so a subscription to {@code /queue/*} matches
 * them. If one of the broker's prefixes covers {@code /user}, the broker also delivers the unresolved message. In both
 * cases this registry asks the application's resolver which sessions are meant.
 */
final class PrivateUserDestinations implements SubscriptionRegistry {
    private final SubscriptionRegistry subscriptions;
    private final UserDestinationResolver resolver;
    private final Map<String, Principal> usersBySession = new ConcurrentHashMap<>();

    PrivateUserDestinations(SubscriptionRegistry subscriptions, UserDestinationResolver resolver) {
        this.subscriptions = subscriptions;
        this.resolver = resolver;
    }

    @Override
    public void registerSubscription(Message<?> message) {
        String session = SimpMessageHeaderAccessor.getSessionId(message.getHeaders());
        Principal user = SimpMessageHeaderAccessor.getUser(message.getHeaders());
        if (session != null && user != null) {
            usersBySession.put(session, user);
        }
        subscriptions.registerSubscription(message);
    }

    @Override
    public void unregisterSubscription(Message<?> message) {
        subscriptions.unregisterSubscription(message);
    }

    @Override
    public void unregisterAllSubscriptions(String session) {
        subscriptions.unregisterAllSubscriptions(session);
        usersBySession.remove(session);
    }

    @Override
    public MultiValueMap<String, String> findSubscriptions(Message<?> message) {
        MultiValueMap<String, String> matching = subscriptions.findSubscriptions(message);
        SimpMessageHeaderAccessor head = SimpMessageHeaderAccessor.wrap(message);
        String original = head.getFirstNativeHeader(SimpMessageHeaderAccessor.ORIGINAL_DESTINATION);
        String destination = head.getDestination();
        if (original != null && destination != null) {
            return filter(matching, session -> resolvesTo(session, original, destination));
        }
        UserDestinationResult addressee = resolver.resolveDestination(message);
        return addressee == null ? matching : filter(matching, addressee.getSessionIds()::contains);
    }

    /** Returns whether the session's own subscription to the user destination would resolve to the target. */
    private boolean resolvesTo(String session, String userDestination, String target) {
        SimpMessageHeaderAccessor head = SimpMessageHeaderAccessor.create(SimpMessageType.SUBSCRIBE);
        head.setSessionId(session);
        head.setUser(usersBySession.get(session));
        head.setDestination(userDestination);
        try {
            UserDestinationResult own =
                    resolver.resolveDestination(MessageBuilder.createMessage(new byte[0], head.getMessageHeaders()));
            return own != null && own.getTargetDestinations().contains(target);
        } catch (IllegalArgumentException refusedUserName) {
            // One session must not keep the message from the others.
            return false;
        }
    }

    /** Returns a copy, because the registry caches its answers. */
    private static MultiValueMap<String, String> filter(
            MultiValueMap<String, String> bySession, Predicate<String> addressed) {
        MultiValueMap<String, String> copy = new LinkedMultiValueMap<>(bySession);
        copy.keySet().removeIf(addressed.negate());
        return copy;
    }
}
