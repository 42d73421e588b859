package dev.hearsay.agent.http.stream;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.api.Cluster;
import dev.hearsay.core.Address;
import dev.hearsay.core.Message;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.net.PacketWatcher;
import dev.hearsay.node.runtime.Endpoints;
import dev.hearsay.node.text.HostPort;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The node's packets as a {@link Feed} of their own, without their contents. The node is watched only while the feed has a
 * reader. Thread-safe.
 */
public final class PacketFeed {
    /** The most packets that are published in a second. A map could not show more, and a busy node must not pay for them. */
    static final int MAX_PER_SECOND = 100;

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final Feed feed;
    private int readers;

    /** A packet. */
    record PacketNews(
            @Field("When this agent sent or received it, RFC 3339")
            String at,

            @Field("Whether this agent sent it") boolean sent,
            @Field("The other side's IP address") String address,
            @Field("Its port") int port,

            @Field(
                    "What it carries, each kind once: ping, indirect_ping, ack, nack, suspect, alive, failed, left, event, query, answer, write, digest or other")
            List<String> carries) {}

    public PacketFeed(String epoch) {
        this.feed = new Feed(epoch, 2 * MAX_PER_SECOND);
    }

    public Feed feed() {
        return feed;
    }

    /**
     * Counts a reader until the subscription is closed, which it must be once.
     *
     * @param node is given a watcher for the first reader, and null after the last
     */
    public synchronized Cluster.Subscription read(Consumer<@Nullable PacketWatcher> node) {
        if (readers++ == 0) {
            node.accept(new Watcher());
        }
        return () -> {
            synchronized (this) {
                if (--readers == 0) {
                    node.accept(null);
                }
            }
        };
    }

    /** Belongs to the node's loop. */
    private final class Watcher implements PacketWatcher {
        private long secondBegan = System.nanoTime();
        private int published;

        @Override
        public void onPacket(boolean sent, Address peer, Message message) {
            long now = System.nanoTime();
            if (now - secondBegan >= SECOND) {
                secondBegan = now;
                published = 0;
            }
            if (published < MAX_PER_SECOND) {
                published++;
                Instant at = Instant.now();
                List<String> carries = kinds(message);
                feed.publishLazily(FeedKind.PACKET.text(), () -> {
                    String address = HostPort.text(Endpoints.toSocket(peer).getAddress());
                    return new PacketNews(at.toString(), sent, address, peer.port(), carries);
                });
            }
        }
    }

    private static List<String> kinds(Message message) {
        return message instanceof Message.Compound compound
                ? compound.parts().stream().map(PacketFeed::kind).distinct().toList()
                : List.of(kind(message));
    }

    private static String kind(Message message) {
        return switch (message) {
            case Message.Ping _ -> "ping";
            case Message.IndirectPing _ -> "indirect_ping";
            case Message.Ack _ -> "ack";
            case Message.Nack _ -> "nack";
            case Message.Suspect _ -> "suspect";
            case Message.Alive _ -> "alive";
            case Message.Dead dead -> dead.leaving() ? "left" : "failed";
            case Message.UserEvent _ -> "event";
            case Message.Query _ -> "query";
            case Message.QueryAnswer _ -> "answer";
            case Message.State state ->
                state.frame() instanceof StateFrame.News news && !news.entries().isEmpty() ? "write" : "digest";
            default -> "other";
        };
    }
}
