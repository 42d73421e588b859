package dev.hearsay.bench.events;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.UserEvent;
import dev.hearsay.bench.Loopback;
import dev.hearsay.core.Bytes;
import java.util.Map;
import java.util.function.Consumer;

/** Our nodes, all in this JVM, each with a listener. */
final class OneJvm implements Members {
    private static final int GIVE_UP_SECONDS = 300;

    /** Writes go to so many keys in turn. */
    private static final int KEYS = 10_000;

    private final Carrier carrier;
    private final int size;
    private final Consumer<Bytes> arrivals;
    private final Loopback nodes;

    OneJvm(int size, Consumer<Bytes> arrivals, Carrier carrier) {
        this.carrier = carrier;
        this.size = size;
        this.arrivals = arrivals;
        this.nodes = new Loopback(size);
    }

    OneJvm encrypted() {
        nodes.encrypt();
        return this;
    }

    @Override
    public String kind() {
        return carrier == Carrier.EVENTS ? "hearsay, one JVM" : "hearsay writes, one JVM";
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public void start() throws InterruptedException {
        if (Double.isNaN(nodes.converge(GIVE_UP_SECONDS))) {
            throw new IllegalStateException("the nodes do not find each other");
        }
        for (Cluster node : nodes.nodes()) {
            node.state().watch(change -> {
                Bytes value = change.after();
                if (value != null) {
                    arrivals.accept(value);
                }
            });
            node.listen(new Hearing());
        }
    }

    @Override
    public void fire(int member, long number) {
        fire(carrier, member, number);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // An event that was not taken does not arrive.
    void fire(Carrier by, int member, long number) {
        Cluster node = nodes.nodes().get(member);
        if (by == Carrier.EVENTS) {
            node.event(EVENT, Arrivals.payload(number));
        } else if (by == Carrier.TAGS) {
            node.tag(EVENT, Long.toString(number));
        } else {
            node.state().map(EVENT, Codec.BYTES).put("key-" + number % KEYS, Arrivals.payload(number));
        }
    }

    @Override
    public Map<String, Long> sums() {
        return nodes.sums();
    }

    @Override
    public void close() {
        nodes.close();
    }

    private final class Hearing implements Cluster.Listener {
        @Override
        public void onEvent(MemberEvent event) {
            String tag = event.member().tags().get(EVENT);
            if (event.kind() == MemberEvent.Kind.UPDATED && tag != null) {
                arrivals.accept(Bytes.of(tag));
            }
        }

        @Override
        public void onUserEvent(UserEvent event) {
            if (event.name().equals(EVENT)) {
                arrivals.accept(event.payload());
            }
        }
    }
}
