package dev.hearsay.spring;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;

/** What a listener method returns: a value, or a future or publisher of one. */
final class ListenerResult {
    private static final boolean REACTOR =
            ClassUtils.isPresent("reactor.core.publisher.Mono", ListenerResult.class.getClassLoader());

    private final @Nullable ReactiveAdapter adapter;
    private final ResolvableType value;

    ListenerResult(ResolvableType type) {
        ResolvableType future =
                type.as(CompletionStage.class.isAssignableFrom(type.toClass()) ? CompletionStage.class : Future.class);
        boolean isFuture = future.resolve() != null;
        adapter = REACTOR && !isFuture
                ? ReactiveAdapterRegistry.getSharedInstance().getAdapter(type.toClass())
                : null;
        if (adapter == null) {
            value = isFuture ? future.getGeneric() : type;
        } else {
            value = adapter.isNoValue()
                    ? ResolvableType.forClass(Void.class)
                    : type.as(adapter.getReactiveType()).getGeneric();
        }
    }

    /** Returns the type without its future or publisher. */
    ResolvableType value() {
        return value;
    }

    boolean isVoid() {
        return value.toClass() == void.class || value.toClass() == Void.class;
    }

    boolean isStream() {
        return adapter != null && adapter.isMultiValue() && !isVoid();
    }

    /** Subscribes to a publisher. It waits for a plain {@link Future}, which has no callback. */
    CompletionStage<?> toStage(@Nullable Object result) throws InterruptedException, ExecutionException {
        if (result instanceof CompletionStage<?> stage) {
            return stage;
        } else if (result != null && adapter != null) {
            return Reactor.subscribe(adapter, result);
        }
        return CompletableFuture.completedFuture(result instanceof Future<?> future ? future.get() : result);
    }

    /** Loaded only if the application has Reactor. */
    private static final class Reactor {
        static CompletionStage<?> subscribe(ReactiveAdapter adapter, Object result) {
            return Mono.from(adapter.toPublisher(result)).contextCapture().toFuture();
        }
    }
}
