package dev.hearsay.cache;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.State;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** A member logs a warning for each kind of failed write, so an ordinary shutdown must cause none. */
class LastWritesTest {
    private final List<CompletableFuture<?>> writes = new ArrayList<>();

    @Test
    void noHeartbeatIsRefusedDuringAShutdown() {
        Instances app = new Instances(2, 1);
        app.caches.get(0).close();
        Cluster recording = intercept(
                Cluster.class,
                app.sim.cluster(0),
                result -> result instanceof State state ? intercept(State.class, state, this::recordWrite) : result);
        app.caches.set(0, app.builder(0, recording).start());
        app.sim.run(ofSeconds(2));
        app.read(1, 1);
        app.change(0, 1);
        app.sim.await(recording.shutdown(), ofSeconds(30));
        app.sim.run(ofSeconds(1));
        assertEquals(1, app.read(1, 1));
        assertEquals(
                List.of(),
                writes.stream()
                        .filter(CompletableFuture::isCompletedExceptionally)
                        .toList());
    }

    private Object recordWrite(Object result) {
        if (result instanceof CompletableFuture<?> write) {
            writes.add(write);
        }
        return result;
    }

    private static <T> T intercept(Class<T> type, T real, UnaryOperator<Object> onResult) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> onResult.apply(method.invoke(real, arguments))));
    }
}
