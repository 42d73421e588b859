package dev.hearsay.spring;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.UserEvent;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/** Calls one {@link HearsayListener} method, through the bean's proxy if it has one. It may subscribe before the bean exists. */
final class ListenerMethod implements Cluster.Listener, StateListener {
    private static final Logger log = LoggerFactory.getLogger(ListenerMethod.class);
    private static final Set<Class<?>> EVENTS = Set.of(
            MemberEvent.class,
            UserEvent.class,
            IncomingQuery.class,
            StateChange.class,
            TopicMessage.class,
            Request.class);
    private static final Set<Class<?>> ANSWERS = Set.of(String.class, byte[].class);

    private record Target(Object bean, Method method, Codec<Object> payload, Codec<Object> reply) {}

    private record Decoded(Request<byte[]> raw, Object payload) implements Request<Object> {
        @Override
        public String from() {
            return raw.from();
        }

        @Override
        public boolean isCancelled() {
            return raw.isCancelled();
        }
    }

    private final Method declared;
    private final Class<?> eventType;
    private final List<String> names;
    private final Backlog backlog;
    private final List<Cluster.Subscription> subscriptions = new ArrayList<>();
    /** The members whose {@code JOINED} was made up, and of which no event has come since. */
    private final Set<String> announced = new HashSet<>();

    private volatile @Nullable Target target;

    ListenerMethod(Method declared, List<String> names) {
        this.declared = declared;
        this.names = names;
        this.backlog = new Backlog(declared);
        if (declared.getParameterCount() != 1 || !EVENTS.contains(declared.getParameterTypes()[0])) {
            throw refusal("must take one MemberEvent, UserEvent, IncomingQuery, StateChange, TopicMessage or Request");
        }
        this.eventType = declared.getParameterTypes()[0];
        boolean answers = eventType == IncomingQuery.class && ANSWERS.contains(declared.getReturnType());
        if (!answers && eventType != Request.class && declared.getReturnType() != void.class) {
            throw refusal("must return void, or String or byte[] for a query");
        }
        if (hasPayload() && names.isEmpty()) {
            throw refusal("must name its topics or requests, as in @HearsayListener(\"orders\")");
        }
    }

    private IllegalStateException refusal(String problem) {
        return new IllegalStateException("@HearsayListener " + declared + " " + problem);
    }

    private boolean hasPayload() {
        return eventType == TopicMessage.class || eventType == Request.class;
    }

    /** Subscribes, and keeps the events until {@link #start}. */
    synchronized void subscribe(Cluster cluster) {
        if (eventType == TopicMessage.class) {
            names.forEach(name -> subscriptions.add(cluster.topic(name).subscribe(new Subscriber(name))));
        } else if (eventType == Request.class) {
            names.forEach(name -> subscriptions.add(cluster.onRequestAsync(RequestType.of(name), this::onRequest)));
        } else {
            subscriptions.add(eventType == StateChange.class ? cluster.state().watch(this) : cluster.listen(this));
        }
        if (eventType == MemberEvent.class) {
            // Others can join this node from the moment at which its port is open.
            for (ClusterMember member : cluster.members()) {
                if (member.status().live()
                        && !member.name().equals(cluster.self().name())) {
                    announced.add(member.name());
                    deliver(member.name(), new MemberEvent(MemberEvent.Kind.JOINED, member, ""));
                }
            }
        }
    }

    void start(Object bean, PayloadCodecs codecs) {
        Method method = AopUtils.selectInvocableMethod(declared, bean.getClass());
        ReflectionUtils.makeAccessible(method);
        ResolvableType bytes = ResolvableType.forClass(byte[].class);
        ResolvableType payload = ResolvableType.forMethodParameter(declared, 0, AopUtils.getTargetClass(bean));
        ResolvableType reply = ResolvableType.forMethodReturnType(declared, AopUtils.getTargetClass(bean));
        if (CompletionStage.class.isAssignableFrom(declared.getReturnType())) {
            reply = reply.as(CompletionStage.class).getGeneric();
        }
        boolean silent = reply.resolve() == void.class || reply.resolve() == Void.class;
        try {
            target = new Target(
                    bean,
                    method,
                    codecs.of(hasPayload() ? payload.getGeneric() : bytes),
                    codecs.of(silent ? bytes : reply));
        } catch (IllegalStateException e) {
            throw refusal("has no codec: " + e.getMessage());
        }
        backlog.open();
    }

    synchronized void close() {
        subscriptions.forEach(Cluster.Subscription::close);
    }

    @Override
    public void onEvent(MemberEvent event) {
        synchronized (this) {
            if (announced.remove(event.member().name()) && event.kind() == MemberEvent.Kind.JOINED) {
                return;
            }
        }
        deliver(event.member().name(), event);
    }

    @Override
    public void onUserEvent(UserEvent event) {
        deliver(event.name(), event);
    }

    @Override
    public void onChange(StateChange change) {
        deliver(change.collection(), change);
    }

    @Override
    public void onGap(long dropped) {
        log.warn("{} is too slow and has missed up to {} changes", declared, dropped);
    }

    @Override
    public void onQuery(IncomingQuery query) {
        if (wants(query.name(), query)) {
            backlog.run(() -> answer(query));
        }
    }

    private void answer(IncomingQuery query) {
        Object answer = call(query);
        if (answer != null) {
            var unused = query.respond(target().reply().encode(answer)).exceptionally(failure -> {
                log.warn("The answer of {} was not sent", declared, failure);
                return null;
            });
        }
    }

    private CompletionStage<byte[]> onRequest(Request<byte[]> request) {
        CompletableFuture<Request<byte[]>> turn = new CompletableFuture<>();
        CompletionStage<byte[]> reply = turn.thenCompose(this::handle);
        backlog.run(() -> turn.complete(request));
        return reply;
    }

    private CompletionStage<byte[]> handle(Request<byte[]> request) {
        try {
            Object result = call(new Decoded(request, target().payload().decode(request.payload())));
            CompletionStage<?> stage =
                    result instanceof CompletionStage<?> later ? later : CompletableFuture.completedFuture(result);
            return stage.thenApply(
                    reply -> reply == null ? new byte[0] : target().reply().encode(reply));
        } catch (UndeclaredThrowableException checked) {
            return CompletableFuture.failedFuture(checked.getUndeclaredThrowable());
        }
    }

    private void deliver(String name, Object event) {
        if (wants(name, event)) {
            backlog.run(() -> call(event));
        }
    }

    private boolean wants(String name, Object event) {
        return eventType.isInstance(event) && (names.isEmpty() || names.contains(name));
    }

    private @Nullable Object call(Object event) {
        return ReflectionUtils.invokeMethod(target().method(), target().bean(), event);
    }

    private Target target() {
        return requireNonNull(target);
    }

    private final class Subscriber implements TopicListener<byte[]> {
        private final String topic;

        Subscriber(String topic) {
            this.topic = topic;
        }

        @Override
        public void onMessage(TopicMessage<byte[]> message) {
            backlog.run(() -> {
                Object payload;
                try {
                    payload = target().payload().decode(message.payload());
                } catch (RuntimeException e) {
                    log.warn("{} cannot read a message of '{}' on topic '{}'", declared, message.publisher(), topic, e);
                    return;
                }
                call(new TopicMessage<>(message.publisher(), message.session(), message.sequence(), payload));
            });
        }

        @Override
        public void onGap(Gap gap) {
            log.warn("{} has missed {} messages of '{}' on topic '{}'", declared, gap.count(), gap.publisher(), topic);
        }
    }
}
