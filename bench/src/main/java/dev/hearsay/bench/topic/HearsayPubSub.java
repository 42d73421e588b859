package dev.hearsay.bench.topic;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Members in this JVM. The publisher does not subscribe. */
final class HearsayPubSub implements PubSub {
    private final List<Cluster> nodes = new CopyOnWriteArrayList<>();
    private final Cluster publisher = start();

    private Cluster start() {
        Cluster node = Hearsay.builder()
                .name("n" + nodes.size())
                .bind("127.0.0.1", 0)
                .leaveOnClose(Duration.ZERO)
                .start();
        nodes.add(node);
        return node;
    }

    @Override
    public AutoCloseable subscribe(Consumer<byte[]> listener) {
        Cluster node = start();
        node.topic("bench").subscribe(message -> listener.accept(message.payload()));
        node.join(List.of("127.0.0.1:" + publisher.self().address().getPort())).join();
        return node;
    }

    @Override
    public void publish(byte[] payload) {
        publisher.topic("bench").publish(payload).join();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // The subscribers notice a message that was refused.
    public void pipeline(byte[] payload) {
        publisher.topic("bench").publish(payload);
    }

    @Override
    public void close() {
        nodes.forEach(Cluster::close);
    }
}
