package dev.hearsay.spring;

import dev.hearsay.api.Codec;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.internal.Encoding;
import dev.hearsay.api.message.Request;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** A listener method on its bean. It is called through the bean's proxy, if there is one, and inside an observation. Thread-safe. */
final class ListenerTarget {
    private static final Logger log = LoggerFactory.getLogger(ListenerTarget.class);

    private final Object bean;
    private final Method method;
    private final String name;
    private final Class<?> eventType;
    private final ListenerResult result;
    private final Codec<Object> payload;
    private final Codec<Object> reply;
    private final ObservationRegistry registry;

    /** Throws {@link IllegalStateException} if calls could not work. */
    ListenerTarget(Object bean, Method declared, HearsayCodecs codecs, ObservationRegistry registry) {
        Class<?> type = ClassUtils.getUserClass(AopUtils.getTargetClass(bean));
        this.bean = bean;
        this.method = AopUtils.selectInvocableMethod(declared, bean.getClass());
        this.name = ClassUtils.getShortName(type) + "#" + declared.getName();
        this.eventType = declared.getParameterTypes()[0];
        this.result = new ListenerResult(ResolvableType.forMethodReturnType(declared, type));
        this.registry = registry;
        ReflectionUtils.makeAccessible(method);
        checkResult(declared);
        checkProxy(declared, type);
        ResolvableType bytes = ResolvableType.forClass(byte[].class);
        ResolvableType event = ResolvableType.forMethodParameter(declared, 0, type);
        try {
            this.payload = codecs.of(event.hasGenerics() ? event.getGeneric() : bytes);
            this.reply = codecs.of(result.isVoid() ? bytes : result.value());
        } catch (IllegalStateException e) {
            throw ListenerMethod.refusal(declared, "has no codec: " + e.getMessage());
        }
    }

    private void checkResult(Method declared) {
        Class<?> value = result.value().toClass();
        boolean replies = eventType == Request.class
                || (eventType == IncomingQuery.class && (value == String.class || value == byte[].class));
        if (!replies && !result.isVoid()) {
            throw ListenerMethod.refusal(
                    declared, "must return void, or String or byte[] for a query. A future or Mono of these works too");
        }
        if (result.isStream()) {
            throw ListenerMethod.refusal(declared, "returns a stream, but there is only one reply: use collectList()");
        }
    }

    private void checkProxy(Method declared, Class<?> type) {
        if (!AopUtils.isAopProxy(bean) || Modifier.isStatic(method.getModifiers())) {
            return;
        }
        if (AopUtils.isCglibProxy(bean) && Modifier.isFinal(declared.getModifiers())) {
            throw ListenerMethod.refusal(declared, "must not be final, because its bean has a proxy");
        }
        boolean async = AnnotatedElementUtils.hasAnnotation(declared, Async.class)
                || AnnotatedElementUtils.hasAnnotation(type, Async.class);
        if (async && method.getReturnType() != void.class && !Future.class.isAssignableFrom(method.getReturnType())) {
            throw ListenerMethod.refusal(declared, "is @Async, and so must return void or a CompletableFuture");
        }
        if (async && method.getReturnType() == void.class) {
            log.warn(
                    "The @HearsayListener {} is @Async and returns void, so each call counts as done at once: events lose"
                            + " their order, a request succeeds even if the method fails, and a shutdown does not wait."
                            + " Return a CompletableFuture, or remove @Async",
                    name);
        }
    }

    Object decode(byte[] bytes) {
        return payload.decode(bytes);
    }

    byte[] encode(@Nullable Object value) {
        return value == null ? new byte[0] : Encoding.ofMessage(reply, value);
    }

    /** Calls the method. The stage has its value or its exception. */
    CompletionStage<?> call(Object event) {
        if (registry.isNoop()) {
            return invoke(event);
        }
        Observation observation = Observation.createNotStarted("hearsay.listener", registry)
                .contextualName(name)
                .lowCardinalityKeyValue("listener", name)
                .lowCardinalityKeyValue("event", eventType.getSimpleName());
        return Observations.observe(observation, () -> invoke(event));
    }

    /** Calls the method and waits for its value, so that a reactive listener also gets one event at a time. */
    @Nullable Object callAndWait(Object event) {
        return call(event).toCompletableFuture().join();
    }

    private CompletionStage<?> invoke(Object event) {
        try {
            return result.toStage(method.invoke(bean, event));
        } catch (InvocationTargetException | ExecutionException e) {
            return CompletableFuture.failedFuture(Objects.requireNonNullElse(e.getCause(), e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(e);
        } catch (IllegalAccessException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
