package dev.hearsay.examples.orders;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** Spring's own STOMP broker. The property {@code hearsay.stomp.enabled} joins those of all instances. */
@Configuration(proxyBeanMethods = false)
@Profile("orders")
@EnableWebSocketMessageBroker
class LiveOrders implements WebSocketMessageBrokerConfigurer {
    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
        // The page comes from the gateway's port.
        registry.addEndpoint("/live/socket").setAllowedOriginPatterns("http://localhost:[*]", "http://127.0.0.1:[*]");
    }

    @Override
    public void configureMessageBroker(MessageBrokerRegistry registry) {
        registry.enableSimpleBroker("/topic");
    }
}
