package dev.hearsay.cache.spring;

import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The results for which Spring writes to a cache after the method has returned: futures, and reactive types with Reactor. */
final class LateResults {
    /** The call that has returned such a result. Any thread may call its methods. */
    interface Call {
        /** A reactive result runs once for each subscription. */
        void onSubscribed();

        /** Returns what the result's end has to wait for, which never fails. */
        CompletableFuture<Void> onEnded(boolean failed);
    }

    private static final boolean REACTOR =
            ClassUtils.isPresent("reactor.core.publisher.Flux", LateResults.class.getClassLoader());

    private static final ClassValue<Boolean> LATE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return type == Future.class
                    || type == CompletionStage.class
                    || CompletableFuture.class.isAssignableFrom(type)
                    || (REACTOR && Reactive.adapter(type) != null);
        }
    };

    private LateResults() {}

    /** Spring's advice gets a reactive result from Kotlin's suspending functions. */
    static boolean areDeclaredBy(Method method) {
        return LATE.get(method.getReturnType()) || KotlinDetector.isSuspendingFunction(method);
    }

    static boolean include(Object result) {
        return LATE.get(result.getClass());
    }

    /** Returns a result that ends like the given one, once the call lets it. No thread waits. */
    @SuppressWarnings("FutureReturnValueIgnored") // The method's caller gets it.
    static Object follow(Object result, Call call) {
        if (result instanceof CompletableFuture<?> future) {
            return future.handle((value, failure) -> failure != null)
                    .thenCompose(call::onEnded)
                    .thenCompose(ended -> future);
        }
        return Reactive.follow(result, call);
    }

    /** Loads only with Reactor. */
    private static final class Reactive {
        private Reactive() {}

        static @Nullable ReactiveAdapter adapter(Class<?> type) {
            return ReactiveAdapterRegistry.getSharedInstance().getAdapter(type);
        }

        static Object follow(Object result, Call call) {
            ReactiveAdapter adapter = adapter(result.getClass());
            if (adapter == null) {
                return result;
            }
            Publisher<Object> source = adapter.toPublisher(result);
            Flux<Object> followed = Flux.defer(() -> follow(source, call));
            // The subscriber to a single value does not wait for the completion.
            return adapter.fromPublisher(adapter.isMultiValue() ? followed : followed.singleOrEmpty());
        }

        /** Spring skips its writes after a cancellation too. */
        private static Flux<Object> follow(Publisher<Object> source, Call call) {
            call.onSubscribed();
            AtomicBoolean ended = new AtomicBoolean();
            Function<Boolean, Mono<Object>> end = failed -> ended.getAndSet(true)
                    ? Mono.empty()
                    : Mono.fromFuture(call.onEnded(failed), true).then(Mono.empty());
            return Flux.from(source)
                    .onErrorResume(failure -> end.apply(true).then(Mono.error(failure)))
                    .concatWith(Mono.defer(() -> end.apply(false)))
                    .doOnCancel(() -> end.apply(true).subscribe());
        }
    }
}
