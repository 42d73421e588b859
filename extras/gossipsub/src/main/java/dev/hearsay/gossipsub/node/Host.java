package dev.hearsay.gossipsub.node;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.router.Version;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The driver under a peer: its loop, clock, threads and connections, over sockets or in virtual time. A host decides
 * nothing about gossip. It keeps one connection for each neighbor. Methods belong to the loop unless they say
 * otherwise, and none of them calls back before it has returned.
 */
public interface Host {
    /** Starts to accept connections and to report events. Any thread, once. */
    void start(Events events);

    /** Returns where others can dial this host, without its id: with the bound ports and no wildcards. Any thread. */
    List<Multiaddr> addresses();

    /** Runs a task on the loop, in the order of the calls. After {@link #close()} it is dropped. Any thread. */
    void execute(Runnable task);

    /** Returns whether the caller may touch what belongs to the loop. Any thread. */
    boolean inLoop();

    /** Returns the executor for work off the loop. A task that blocks does not hold up the others. Any thread. */
    Executor workers();

    /** Returns a new future for the application. Any thread. */
    <T> CompletableFuture<T> future();

    /** Returns monotonic nanoseconds. Any thread. */
    long now();

    /** Returns nanoseconds since 1970. Any thread. */
    long epochNanos();

    /** Returns a seed that strangers cannot guess. Any thread. */
    long randomSeed();

    /** Runs a task on the loop after the delay. */
    void schedule(long delayNanos, Runnable task);

    /**
     * Connects to an address, and checks its id if it has one. {@link Events#connected} comes before the reply. An
     * existing connection to that peer counts as success.
     */
    void dial(Multiaddr address, Reply<PeerId> reply);

    /** Looks up the IP addresses of an address with a name. They have its port and no peer id. */
    void resolve(Multiaddr name, Reply<List<Multiaddr>> reply);

    /** Looks up the TXT records of a DNS name. */
    void lookUpText(String name, Reply<List<String>> reply);

    /** Closes the connection, if there is one. {@link Events#disconnected} follows with this reason. */
    void disconnect(PeerId peer, String reason);

    /** Queues subscriptions and control ahead of messages. Returns false if the queue is full or the peer is gone. */
    boolean send(PeerId peer, Rpc rpc);

    /**
     * Queues one message. Returns false if the queue is full or the peer is gone, and {@code written} then gets no call.
     *
     * @param written is done when the message has gone to the socket or was canceled, and fails if the connection ends
     *     first
     */
    boolean send(PeerId peer, MessageId id, Rpc.Message message, @Nullable Reply<Void> written);

    /** Takes a message off the peer's queue, unless its first byte has been sent. */
    void cancel(PeerId peer, String topic, MessageId id);

    /** Accepts requests for this protocol from here on, and lists it in identify. */
    void serve(String protocol);

    /** Sends a request on a stream of its own. A refusal, a timeout and an oversized response fail the reply. */
    void request(PeerId peer, String protocol, Bytes body, long timeoutNanos, Reply<Bytes> reply);

    /** Measures the round trip, in nanoseconds. */
    void ping(PeerId peer, Reply<Long> reply);

    /** Stops or resumes reading RPCs from all connections. What has been read may still be reported. */
    void pauseReading(boolean paused);

    /**
     * Writes what is queued, for up to a second, then closes all connections and ends the loop. Tasks that the workers
     * have been given still run. Any thread but the loop; later calls do nothing.
     */
    void close();

    /** What a host reports, on its loop. For each connection, {@code connected} is first and {@code disconnected} last. */
    interface Events {
        /** The handshake has proven the peer's id. {@code remote} is an IP address and a port. */
        void connected(PeerId peer, Multiaddr remote, boolean outbound);

        /** The peer has described itself. This may happen again. The record is an envelope that nobody has checked. */
        void identified(
                PeerId peer, String agent, List<String> protocols, List<Multiaddr> listen, @Nullable Bytes record);

        /** RPCs can be sent to the peer, which speaks this version. Once for each connection. */
        void gossips(PeerId peer, Version version);

        /** The peer ended our GossipSub stream, and has accepted a new one. RPCs that were on their way are lost. */
        default void reopened(PeerId peer) {}

        /** An RPC has arrived. This never comes before {@link #gossips}. */
        void received(PeerId peer, Rpc rpc);

        /** A request has arrived. The answer is given on the loop; failing it refuses the request. */
        void requested(PeerId peer, String protocol, Bytes body, Reply<Bytes> answer);

        /** The host has dropped something. The peer is null before the handshake has ended. */
        void dropped(@Nullable PeerId peer, DropReason reason);

        /** The connection has ended. */
        void disconnected(PeerId peer, String cause);
    }
}
