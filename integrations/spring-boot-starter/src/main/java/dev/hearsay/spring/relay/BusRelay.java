package dev.hearsay.spring.relay;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.spring.HearsayCodecs;
import dev.hearsay.spring.HearsayListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.BusConsumer;
import org.springframework.cloud.bus.event.RefreshRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.UnknownRemoteApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.messaging.converter.MessageConverter;
import org.springframework.messaging.support.MessageBuilder;

/** Carries Spring Cloud Bus over one topic. The bus's own converter reads events, and knows only the types that are registered with it. */
class BusRelay implements BusBridge {
    private static final Logger log = LoggerFactory.getLogger(BusRelay.class);
    private static final String TOPIC = "hearsay.bus/${spring.cloud.bus.destination:springCloudBus}";

    private final TopicSender<RemoteApplicationEvent> sender;
    private final MessageConverter converter;
    private final ConfigurableApplicationContext context;

    BusRelay(
            Cluster cluster, HearsayCodecs codecs, MessageConverter converter, ConfigurableApplicationContext context) {
        String topic = context.getEnvironment().resolveRequiredPlaceholders(TOPIC);
        this.sender = new TopicSender<>(cluster.topic(topic, codecs.of(RemoteApplicationEvent.class)));
        this.converter = converter;
        this.context = context;
    }

    @Override
    public void send(RemoteApplicationEvent event) {
        sender.send(event);
    }

    @HearsayListener(TOPIC)
    void onMessage(TopicMessage<byte[]> message) {
        Object event = converter.fromMessage(
                MessageBuilder.withPayload(message.payload()).build(), RemoteApplicationEvent.class);
        if (event instanceof UnknownRemoteApplicationEvent) {
            log.info(
                    "Skipped a bus event of '{}': @RemoteApplicationEventScan has not registered its type here",
                    message.publisher());
        } else if (event instanceof RemoteApplicationEvent known) {
            consume(known);
        } else {
            log.warn("Cannot read a bus event of '{}'", message.publisher());
        }
    }

    private void consume(RemoteApplicationEvent event) {
        try {
            context.getBean(BusConsumer.class).accept(event);
        } catch (BeansException e) {
            // After busshutdown, the consumer looks for beans in the closed context to send its acknowledgement.
            if (!context.isClosed()) {
                throw e;
            }
        }
    }

    /** A lost event may have been a refresh, which is safe to repeat. Its foreign origin keeps this one off the bus. */
    @HearsayListener(TOPIC)
    void onGap(Gap gap) {
        log.warn("Missed {} or more bus events of '{}'. Refreshing the configuration", gap.count(), gap.publisher());
        context.publishEvent(new RefreshRemoteApplicationEvent(this, "hearsay-gap", () -> "**"));
    }
}
