package dev.hearsay.bench.topic;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.topic.Topic;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Members in this JVM. The publisher does not subscribe. */
final class HearsayPubSub implements PubSub {
    private static final int PORT = 17950;

    private final Cluster publisher = start(0, PORT);
    private final Topic<byte[]> topic = publisher.topic("bench");
    private final List<Cluster> nodes = new CopyOnWriteArrayList<>(List.of(publisher));

    private static Cluster start(int number, int port) {
        return Hearsay.builder()
                .name("n" + number)
                .bind("127.0.0.1", port)
                .drain(Duration.ZERO)
                .start();
    }

    @Override
    public AutoCloseable subscribe(Consumer<byte[]> listener) {
        Cluster node = listen(nodes.size(), listener);
        nodes.add(node);
        return node;
    }

    static Cluster listen(int number, Consumer<byte[]> listener) {
        Cluster node = start(number, 0);
        node.topic("bench").subscribe(message -> listener.accept(message.payload()));
        node.join(List.of("127.0.0.1:" + PORT)).join();
        return node;
    }

    @Override
    public void publish(byte[] payload) {
        topic.publish(payload).join();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // The subscribers notice a message that was refused.
    public void pipeline(byte[] payload) {
        topic.publish(payload);
    }

    @Override
    public void close() {
        nodes.forEach(Cluster::close);
    }
}
