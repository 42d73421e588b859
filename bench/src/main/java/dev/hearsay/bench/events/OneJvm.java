package dev.hearsay.bench.events;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.UserEvent;
import dev.hearsay.bench.Loopback;
import dev.hearsay.core.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;

/** Our nodes, all in this JVM, each with a listener. */
final class OneJvm implements Stopwatch.Sender {
    /** The name of the event, the tag and the map. */
    private static final String NAME = "bench";

    private static final int GIVE_UP_SECONDS = 300;

    private final List<Cluster> nodes;

    private OneJvm(List<Cluster> nodes) {
        this.nodes = nodes;
    }

    /** Starts so many nodes, and returns when each sees all others. They run until the JVM ends. */
    static OneJvm start(int size, boolean encrypted, Consumer<String> heard) throws InterruptedException {
        String key = Base64.getEncoder().encodeToString(new byte[32]);
        Loopback pool = new Loopback(size, builder -> encrypted ? builder.encrypt(key) : builder);
        if (Double.isNaN(pool.converge(GIVE_UP_SECONDS))) {
            throw new IllegalStateException("the nodes do not find each other");
        }
        for (Cluster node : pool.nodes()) {
            node.state().watch(change -> {
                Bytes value = change.after();
                if (value != null) {
                    heard.accept(value.text());
                }
            });
            node.listen(new Hearing(heard));
        }
        return new OneJvm(pool.nodes());
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // An event that was not taken does not arrive.
    public void send(Carrier carrier, int member, int number) {
        Cluster node = nodes.get(member);
        String text = Integer.toString(number);
        byte[] payload = text.getBytes(StandardCharsets.US_ASCII);
        switch (carrier) {
            case EVENTS -> node.event(NAME, payload);
            case TAGS -> node.tag(NAME, text);
            case WRITES -> node.state().map(NAME, Codec.BYTES).put("key-" + number, payload);
        }
    }

    private record Hearing(Consumer<String> heard) implements Cluster.Listener {
        @Override
        public void onEvent(MemberEvent event) {
            String tag = event.member().tags().get(NAME);
            if (event.kind() == MemberEvent.Kind.UPDATED && tag != null) {
                heard.accept(tag);
            }
        }

        @Override
        public void onUserEvent(UserEvent event) {
            if (event.name().equals(NAME)) {
                heard.accept(event.payload().text());
            }
        }
    }
}
