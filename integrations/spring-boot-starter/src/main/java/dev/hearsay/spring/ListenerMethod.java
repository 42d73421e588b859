package dev.hearsay.spring;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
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
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The subscription of one {@link HearsayListener} method. It may begin before the bean exists. */
final class ListenerMethod implements Cluster.Listener, StateListener {
    private static final Logger log = LoggerFactory.getLogger(ListenerMethod.class);
    private static final Set<Class<?>> EVENTS = Set.of(
            MemberEvent.class,
            UserEvent.class,
            IncomingQuery.class,
            StateChange.class,
            TopicMessage.class,
            Request.class,
            Gap.class);

    private record Decoded(Request<byte[]> raw, Object payload) implements Request<Object> {
        @Override
        public String from() {
            return raw.from();
        }

        @Override
        public Map<String, String> headers() {
            return raw.headers();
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

    private volatile @Nullable ListenerTarget target;
    private volatile List<ListenerMethod> gapMethods = List.of();
    private volatile String self = "";

    ListenerMethod(Method declared, List<String> names) {
        this.declared = declared;
        this.names = names;
        this.backlog = new Backlog(declared, this::reportDropped);
        if (declared.getParameterCount() != 1 || !EVENTS.contains(declared.getParameterTypes()[0])) {
            throw refusal(
                    declared,
                    "must take one MemberEvent, UserEvent, IncomingQuery, StateChange, TopicMessage, Request or Gap");
        }
        this.eventType = declared.getParameterTypes()[0];
        if ((eventType == TopicMessage.class || eventType == Request.class) && names.isEmpty()) {
            throw refusal(declared, "must name its topics or requests, as in @HearsayListener(\"orders\")");
        }
        if (names.stream().anyMatch(name -> name.startsWith("#{"))) {
            throw refusal(declared, "has an expression as a name: use a placeholder, as in ${orders.topic}");
        }
    }

    static IllegalStateException refusal(Method method, String problem) {
        return new IllegalStateException("@HearsayListener " + method + " " + problem);
    }

    /** Subscribes, and keeps the events until {@link #start}. */
    synchronized void subscribe(Cluster cluster) {
        self = cluster.self().name();
        if (eventType == TopicMessage.class) {
            names.forEach(name -> subscriptions.add(cluster.topic(name).subscribe(new Subscriber(name))));
        } else if (eventType == Request.class) {
            names.forEach(name -> subscriptions.add(cluster.onRequestAsync(RequestType.of(name), this::onRequest)));
        } else if (eventType != Gap.class) {
            subscriptions.add(eventType == StateChange.class ? cluster.state().watch(this) : cluster.listen(this));
        }
        if (eventType == MemberEvent.class) {
            // Others can join this node from the moment at which its port is open.
            for (ClusterMember member : cluster.members()) {
                if (member.status().live() && !member.name().equals(self)) {
                    announced.add(member.name());
                    deliver(member.name(), new MemberEvent(MemberEvent.Kind.JOINED, member, ""));
                }
            }
        }
    }

    /** Connects the method to its bean, and to the bean's methods that take its gaps. */
    void bind(Object bean, List<ListenerMethod> siblings, HearsayCodecs codecs, ObservationRegistry registry) {
        if (eventType == Gap.class && siblings.stream().noneMatch(this::takesGapsOf)) {
            throw refusal(
                    declared,
                    "would never be called: put it in the bean whose listener may miss events, with the same name or none");
        }
        gapMethods = siblings.stream().filter(each -> each.takesGapsOf(this)).toList();
        target = new ListenerTarget(bean, declared, codecs, registry);
    }

    private boolean takesGapsOf(ListenerMethod other) {
        return eventType == Gap.class
                && other.eventType != Gap.class
                && other.eventType != Request.class
                && selectsAny(other.names);
    }

    private boolean selectsAny(List<String> others) {
        return names.isEmpty() || !Collections.disjoint(names, others);
    }

    boolean isBound() {
        return target != null;
    }

    /** Returns whether a caller waits for the method's result. */
    boolean answers() {
        return eventType == Request.class || eventType == IncomingQuery.class;
    }

    /** Begins to call the method, unless it has begun. All methods of the bean must be bound. */
    void start() {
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
        onMissed(dropped);
    }

    @Override
    public void onMissed(long events) {
        backlog.run(() -> reportDropped(events));
    }

    /** Events that this member has dropped have no publisher and no sequence, so their gap only counts them. */
    private void reportDropped(long events) {
        report(names, new Gap(self, 0, 1, events));
    }

    private void report(List<String> sources, Gap gap) {
        List<ListenerMethod> takers =
                gapMethods.stream().filter(each -> each.selectsAny(sources)).toList();
        if (takers.isEmpty()) {
            log.warn(
                    "{} has a gap of {} known events of {} from '{}'. To reload then, add a @HearsayListener that takes a Gap",
                    declared,
                    gap.count(),
                    sources.isEmpty() ? "any name" : sources,
                    gap.publisher());
        }
        takers.forEach(each -> each.target().callAndWait(gap));
    }

    @Override
    public void onQuery(IncomingQuery query) {
        if (wants(query.name(), query)) {
            backlog.run(() -> answer(query));
        }
    }

    private void answer(IncomingQuery query) {
        Object answer = target().callAndWait(query);
        if (answer != null) {
            var _ = query.respond(target().encode(answer)).exceptionally(failure -> {
                log.warn("The answer of {} was not sent", declared, failure);
                return null;
            });
        }
    }

    private CompletionStage<byte[]> onRequest(Request<byte[]> request) {
        CompletableFuture<Request<byte[]>> turn = new CompletableFuture<>();
        CompletionStage<byte[]> reply = turn.thenCompose(this::handle);
        backlog.runRequest(() -> turn.complete(request));
        return reply;
    }

    private CompletionStage<byte[]> handle(Request<byte[]> request) {
        return target().call(new Decoded(request, target().decode(request.payload())))
                .thenApply(target()::encode);
    }

    private void deliver(String name, Object event) {
        if (wants(name, event)) {
            backlog.run(() -> target().callAndWait(event));
        }
    }

    private boolean wants(String name, Object event) {
        return eventType.isInstance(event) && (names.isEmpty() || names.contains(name));
    }

    private ListenerTarget target() {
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
                    payload = target().decode(message.payload());
                } catch (RuntimeException e) {
                    log.warn("{} cannot read a message of '{}' on topic '{}'", declared, message.publisher(), topic, e);
                    report(
                            List.of(topic),
                            new Gap(message.publisher(), message.session(), message.sequence(), message.sequence()));
                    return;
                }
                target().callAndWait(new TopicMessage<>(
                        message.publisher(), message.session(), message.sequence(), payload));
            });
        }

        @Override
        public void onGap(Gap gap) {
            backlog.run(() -> report(List.of(topic), gap));
        }
    }
}
