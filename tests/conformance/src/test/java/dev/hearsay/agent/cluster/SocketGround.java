package dev.hearsay.agent.cluster;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.core.Config;
import dev.hearsay.net.Await;
import dev.hearsay.net.Crash;
import dev.hearsay.net.TestCa;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** Nodes on loopback. */
final class SocketGround implements Ground {
    private static final Duration BOUND = Duration.ofSeconds(60);

    private final List<Cluster> nodes = new ArrayList<>();

    SocketGround(int count, Config config) {
        this(count, config, MessageConfig.DEFAULTS);
    }

    SocketGround(int count, Config config, MessageConfig messages) {
        this(count, node -> node.config(config).messages(messages));
    }

    SocketGround(int count, UnaryOperator<Hearsay.Builder> settings) {
        for (int i = 0; i < count; i++) {
            Hearsay.Builder builder =
                    Hearsay.builder().name("n" + i).encrypt("none").bind("127.0.0.1", 0);
            if (WithoutUdpTest.CERTIFICATES != null) {
                builder.tls(TestCa.config(Path.of(WithoutUdpTest.CERTIFICATES)));
            }
            nodes.add(settings.apply(builder).start());
        }
    }

    @Override
    public List<Cluster> nodes() {
        return nodes;
    }

    @Override
    public <T> T await(CompletableFuture<T> future) throws Exception {
        return future.get(BOUND.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public void await(String what, BooleanSupplier condition) {
        Await.until(what, BOUND, condition::getAsBoolean);
    }

    @Override
    public void crash(int node) {
        Crash.now(nodes.get(node));
    }

    @Override
    public void close() {
        Crash.now(nodes);
        nodes.forEach(node -> node.closed().exceptionally(failure -> null).join());
    }
}
