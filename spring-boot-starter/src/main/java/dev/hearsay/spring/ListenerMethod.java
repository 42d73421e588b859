package dev.hearsay.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.UserEvent;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ReflectionUtils;

/** Calls one {@link HearsayListener} method, through the bean's proxy if it has one. */
final class ListenerMethod implements Cluster.Listener, StateListener {
    private static final Logger log = LoggerFactory.getLogger(ListenerMethod.class);
    private static final Set<Class<?>> EVENTS =
            Set.of(MemberEvent.class, UserEvent.class, IncomingQuery.class, StateChange.class);
    private static final Set<Class<?>> ANSWERS = Set.of(String.class, byte[].class);

    private final Object bean;
    private final Method method;
    private final Class<?> eventType;
    private final List<String> names;

    ListenerMethod(Object bean, Method declared, List<String> names) {
        if (declared.getParameterCount() != 1 || !EVENTS.contains(declared.getParameterTypes()[0])) {
            throw new IllegalStateException("@HearsayListener " + declared
                    + " must take one MemberEvent, UserEvent, IncomingQuery or StateChange");
        }
        this.eventType = declared.getParameterTypes()[0];
        boolean answers = eventType == IncomingQuery.class && ANSWERS.contains(declared.getReturnType());
        if (!answers && declared.getReturnType() != void.class) {
            throw new IllegalStateException(
                    "@HearsayListener " + declared + " must return void, or String or byte[] for a query");
        }
        this.bean = bean;
        this.names = names;
        this.method = AopUtils.selectInvocableMethod(declared, bean.getClass());
        ReflectionUtils.makeAccessible(method);
    }

    Cluster.Subscription subscribe(Cluster cluster) {
        return eventType == StateChange.class ? cluster.state().watch(this) : cluster.listen(this);
    }

    @Override
    public void onEvent(MemberEvent event) {
        call(event.member().name(), event);
    }

    @Override
    public void onUserEvent(UserEvent event) {
        call(event.name(), event);
    }

    @Override
    public void onChange(StateChange change) {
        call(change.collection(), change);
    }

    @Override
    public void onGap(long dropped) {
        log.warn("{} is too slow and has missed up to {} changes", method, dropped);
    }

    @Override
    public void onQuery(IncomingQuery query) {
        Object answer = call(query.name(), query);
        if (answer != null) {
            var unused = query.respond(answer instanceof String text ? text.getBytes(UTF_8) : (byte[]) answer)
                    .exceptionally(failure -> {
                        log.warn("The answer of {} was not sent", method, failure);
                        return null;
                    });
        }
    }

    private @Nullable Object call(String name, Object event) {
        return eventType.isInstance(event) && (names.isEmpty() || names.contains(name))
                ? ReflectionUtils.invokeMethod(method, bean, event)
                : null;
    }
}
