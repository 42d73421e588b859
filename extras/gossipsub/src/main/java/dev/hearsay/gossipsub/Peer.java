package dev.hearsay.gossipsub;

import dev.hearsay.gossipsub.net.NettyHost;
import dev.hearsay.gossipsub.node.NodeBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A running peer of a GossipSub network.
 *
 * <pre>{@code
 * try (Peer peer = Peer.builder().seed("/ip4/192.0.2.7/tcp/4001").start()) {
 *     PeerTopic news = peer.topic("news").join();
 *     news.subscribe(message -> System.out.println(message.text()));
 *     news.publish("hello").get();
 * }
 * }</pre>
 *
 * <p>Thread-safe. Validators, listeners, handlers and functions chained to futures run off the peer's event loop.
 * Futures fail with a {@link PeerException}, also when the peer is closed.
 */
public interface Peer extends AutoCloseable {
    /** Returns a builder for a peer with a new identity that only dials. */
    static Builder builder() {
        return new NodeBuilder(NettyHost::open, Identity::generate);
    }

    /** Returns this peer's id. */
    PeerId id();

    /** Returns the addresses at which others can dial this peer, each with its id; empty if it does not listen. */
    List<Multiaddr> addresses();

    /**
     * Returns a builder that joins the topic.
     *
     * @throws IllegalArgumentException if the name is empty or exceeds {@value PeerTopic#MAX_NAME_BYTES} bytes
     * @throws IllegalStateException if this peer {@linkplain Builder#actAsSeed is a seed}
     */
    PeerTopic.Builder topic(String name);

    /**
     * Dials an address once, and completes with the id of the peer there. If the address has an id, it must match. The
     * peer does not redial it: see {@link Builder#seed} and {@link Builder#direct} for that.
     */
    CompletableFuture<PeerId> connect(Multiaddr address);

    /**
     * Tells a listener of each connected neighbor, and from then on of each that connects or disconnects, until the
     * subscription or the peer is closed. It is called off the event loop, in order, one event at a time.
     *
     * @throws IllegalStateException if the peer is closed
     */
    default PeerTopic.Subscription watchNeighbors(Consumer<NeighborEvent> listener) {
        throw new UnsupportedOperationException("watchNeighbors");
    }

    /** Ends the connection to a neighbor in the background, if there is one. Either side may dial again. */
    default void disconnect(PeerId neighbor) {
        throw new UnsupportedOperationException("disconnect");
    }

    /**
     * Disconnects a peer and keeps it out for this long, even a seed or a direct peer. Its messages still arrive if
     * others forward them. The ban replaces an earlier one, and is not saved.
     *
     * @throws IllegalArgumentException unless the time is positive
     * @throws IllegalStateException if 100,000 peers are banned
     */
    default void ban(PeerId peer, Duration time) {
        throw new UnsupportedOperationException("ban");
    }

    /** Ends a peer's ban, if it has one. */
    default void unban(PeerId peer) {
        throw new UnsupportedOperationException("unban");
    }

    /** Measures the round trip to a connected neighbor. */
    CompletableFuture<Duration> ping(PeerId neighbor);

    /**
     * Answers the neighbors' requests for a protocol, such as {@code /coin/block/1}, up to four at a time.
     *
     * @throws IllegalArgumentException if the name does not start with a slash, or belongs to libp2p itself
     * @throws IllegalStateException if the protocol has a handler already
     */
    void serve(String protocol, Handler handler);

    /** Sends a request with a timeout of 10 seconds. See {@link #request(PeerId, String, byte[], Duration)}. */
    default CompletableFuture<byte[]> request(PeerId neighbor, String protocol, byte[] body) {
        return request(neighbor, protocol, body, Duration.ofSeconds(10));
    }

    /**
     * Sends a request to a connected neighbor, and completes with its response. Check that: it comes from a stranger.
     *
     * @throws IllegalArgumentException if the body exceeds {@link Builder#maxMessageBytes}
     */
    CompletableFuture<byte[]> request(PeerId neighbor, String protocol, byte[] body, Duration timeout);

    /**
     * Lowers a neighbor's score for misbehavior that validators cannot see, such as withholding an announced block.
     * {@link #explain} shows the reason.
     */
    void report(PeerId neighbor, String reason);

    /** Returns the terms of a neighbor's score and the last decisions about it, also for a while after it has gone. */
    Explanation explain(PeerId neighbor);

    /** Returns the connected neighbors, in the order of their arrival. */
    List<PeerInfo> peers();

    /** Returns counters and gauges by name, sorted. Those that start with {@code dropped_} count drops by reason. */
    Map<String, Long> stats();

    /** Stops the peer, after up to a second for what is queued on its connections. Later calls do nothing. */
    @Override
    void close();

    /** Answers the requests of one protocol. */
    @FunctionalInterface
    interface Handler {
        /**
         * Returns the response, or null to refuse.
         *
         * @throws Exception to refuse as well; it is logged, and the neighbor does not see it
         */
        byte @Nullable [] handle(PeerId from, byte[] body) throws Exception;
    }

    /**
     * The settings of a peer. Addresses are multiaddrs, such as {@code /ip4/192.0.2.7/tcp/4001}; methods that take one
     * can be called several times. A wrong value throws an {@link IllegalArgumentException} at once. Not thread-safe.
     */
    interface Builder {
        /** Sets the key. By default each start has a new one, and so a new id. */
        Builder identity(Identity identity);

        /** Reads the key from this file at the start, and creates the file if it is missing. */
        Builder identity(Path file);

        /** Accepts connections at this address. Port 0 takes a free one. By default the peer only dials. */
        Builder listen(String address);

        /** Tells others to dial this address instead of the bound ones, as behind a port forwarding. */
        Builder announce(String address);

        /**
         * Dials this peer at the start, and again whenever it is lost, and takes addresses from it. Unless
         * {@link #allow} says otherwise, a seed allows learned addresses of its own kind to be dialed: loopback, private
         * or public. Append {@code /p2p/ID} to the address so that nobody else can pose as the seed.
         * {@code /dnsaddr/example.org} stands for the seeds in that domain's TXT records.
         */
        Builder seed(String address);

        /**
         * Stays connected to this peer, and exchanges all messages with it, whatever its score. The address must end in
         * {@code /p2p/ID}, and the other side must name this peer too.
         */
        Builder direct(String address);

        /**
         * Dials learned addresses only in these networks, such as {@code 10.0.0.0/8}. Without arguments, it dials none.
         * A public peer is never believed about a private address, nor a remote one about loopback. Link-local addresses
         * are never dialed. A learned DNS name and a {@code /dnsaddr} seed count as the addresses that they resolve to.
         */
        Builder allow(String... networks);

        /** Keeps learned addresses in this file, so that the next start does not depend on a seed. */
        Builder addressBook(Path file);

        /** Makes this peer a seed: it joins no topic and forwards nothing, but tells subscribers of each other. */
        Builder actAsSeed();

        /** Sets how neighbors are scored. The default is {@link Scoring#defaults()}. */
        Builder scoring(Scoring scoring);

        /** Sets how many neighbors of a topic get whole messages. The default is 6, and at least 5, at most 12. */
        Builder mesh(int low, int target, int high);

        /**
         * Sets the most bytes in a message, request or response: 1 KiB to 16 MiB. The default is 1 MiB, as in Go. A
         * message's topic, author and signature count too.
         */
        Builder maxMessageBytes(int bytes);

        /** Sets the most connections, of which a fifth is kept for dialing: at least 10, and 200 by default. */
        Builder maxConnections(int connections);

        /**
         * Sets the most inbound connections from one IPv4 address or IPv6 /64 that is not {@linkplain #exempt exempt}:
         * at least 1. The default is 16, or {@link Scoring#peersPerAddress()} if that is more.
         */
        default Builder maxConnectionsPerAddress(int connections) {
            throw new UnsupportedOperationException("maxConnectionsPerAddress");
        }

        /**
         * Lets any number of peers share an address in these networks, such as {@code 192.0.2.7/32}, without a limit
         * or a penalty. They replace the default, which is the private networks. Loopback is always exempt.
         */
        default Builder exempt(String... networks) {
            throw new UnsupportedOperationException("exempt");
        }

        /** Sets how often meshes are repaired and messages announced: 10 ms to 5 s, and 1 s by default. */
        default Builder heartbeat(Duration interval) {
            throw new UnsupportedOperationException("heartbeat");
        }

        /** Sets how long a repeated message counts as a duplicate: from the default of 2 minutes to an hour. */
        default Builder rememberIds(Duration time) {
            throw new UnsupportedOperationException("rememberIds");
        }

        /** Also speaks mplex, which has no flow control, for peers that lack yamux. */
        Builder mplex();

        /**
         * Starts the peer. It listens when this returns, and dials in the background.
         *
         * @throws PeerException if an address cannot be bound, or a file cannot be used
         */
        Peer start();
    }
}
