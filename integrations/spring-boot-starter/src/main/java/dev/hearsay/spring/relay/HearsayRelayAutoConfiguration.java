package dev.hearsay.spring.relay;

import dev.hearsay.api.internal.RealMember;
import dev.hearsay.spring.ConditionalOnHearsay;
import dev.hearsay.spring.HearsayAutoConfiguration;
import dev.hearsay.spring.HearsayCodecs;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.messaging.converter.MessageConverter;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.simp.user.UserDestinationMessageHandler;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.util.ClassUtils;

/** Adds the relays that {@code hearsay.stomp.enabled} and {@code hearsay.bus.enabled} ask for, or fails the start. */
@AutoConfiguration(
        after = HearsayAutoConfiguration.class,
        beforeName = "org.springframework.cloud.bus.BusStreamAutoConfiguration")
@ConditionalOnHearsay
public final class HearsayRelayAutoConfiguration {
    HearsayRelayAutoConfiguration() {}

    @Configuration(proxyBeanMethods = false)
    @Conditional(StompEnabled.class)
    static class Stomp {
        /** Keeps proxies from cutting idle sockets. Clients need send none, because browsers slow the timers of hidden tabs. */
        private static final long HEARTBEAT_MILLIS = 10_000;

        @Bean
        OpenSockets hearsayOpenSockets() {
            return new OpenSockets();
        }

        @Bean
        StompRelay hearsayStompRelay(RealMember member, OpenSockets sockets, ApplicationContext context) {
            String application = context.getEnvironment().getProperty("spring.application.name", "");
            if (application.isBlank()) {
                throw new IllegalStateException(
                        "hearsay.stomp.enabled needs spring.application.name, which keeps applications' messages apart");
            }
            String name = "simpleBrokerMessageHandler";
            if (!context.containsBean(name) || !(context.getBean(name) instanceof SimpleBrokerMessageHandler broker)) {
                throw new IllegalStateException(
                        "hearsay.stomp.enabled needs @EnableWebSocketMessageBroker, with enableSimpleBroker in place of enableStompBrokerRelay");
            }
            if (broker.getHeartbeatValue() == null) {
                broker.setHeartbeatValue(new long[] {HEARTBEAT_MILLIS, 0});
                broker.setTaskScheduler(context.getBean("messageBrokerTaskScheduler", TaskScheduler.class));
            }
            RelayWarnings.STOMP.log(member.cluster(), context);
            return new StompRelay(
                    member.cluster(),
                    application,
                    broker,
                    context.getBean(UserDestinationMessageHandler.class),
                    sockets);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Conditional(BusEnabled.class)
    @ConditionalOnProperty(name = "spring.cloud.bus.enabled", matchIfMissing = true)
    static class Bus {
        @Bean
        BusRelay hearsayBusRelay(
                RealMember member,
                HearsayCodecs codecs,
                @Qualifier("busJsonConverter") MessageConverter converter,
                ConfigurableApplicationContext context) {
            RelayWarnings.BUS.log(member.cluster(), context);
            return new BusRelay(member.cluster(), codecs, converter, context);
        }
    }

    static final class StompEnabled implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return enabled(
                    context,
                    "hearsay.stomp.enabled",
                    "spring-boot-starter-websocket",
                    "org.springframework.web.socket.WebSocketSession");
        }
    }

    static final class BusEnabled implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return enabled(
                    context, "hearsay.bus.enabled", "spring-cloud-bus", "org.springframework.cloud.bus.BusBridge");
        }
    }

    /** Boot's conditions would skip a relay in silence if its library is missing. */
    private static boolean enabled(ConditionContext context, String property, String artifact, String type) {
        boolean enabled = Binder.get(context.getEnvironment())
                .bind(property, Boolean.class)
                .orElse(false);
        if (enabled && !ClassUtils.isPresent(type, context.getClassLoader())) {
            throw new IllegalStateException(property + " needs the dependency " + artifact);
        }
        return enabled;
    }
}
