package dev.hearsay.gossipsub.sim;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Prng;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.RouterConfig;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.router.Version;
import dev.hearsay.sim.Latency;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Peers with one topic, connections between them, and virtual time. One thread runs it.
 *
 * <pre>{@code
 * PeerNetwork network = new PeerNetwork(seed);
 * List<SimPeer> peers = network.add(100, RouterConfig.builder().build());
 * network.dial(peers, peers, 10);
 * network.run(Duration.ofSeconds(5));
 * peers.get(0).publish(2048);
 * }</pre>
 *
 * <p>Connections are reliable and ordered, and open and close at once. Signatures are not computed, but take their
 * space in each frame. Each setting applies to the peers or connections that are made after it.
 */
public final class PeerNetwork extends Timeline {
    /** The topic that all peers join. */
    public static final String TOPIC = "blocks";

    private static final Bytes SIGNATURE = Bytes.adopt(new byte[64]);

    final Prng random;
    final List<Observer> observers = new ArrayList<>();

    private final long seed;
    private final List<SimPeer> peers = new ArrayList<>();
    private final Map<PeerId, SimPeer> byId = new HashMap<>();
    private final List<Publication> publications = new ArrayList<>();
    private Latency latency = Latency.uniform(Duration.ofMillis(20), Duration.ofMillis(30));
    private Version version = Version.V1_2;
    private double expectedPerSecond;
    private Bytes payload = Bytes.EMPTY;
    private long traceHash;
    private long bytesSent;

    /** Creates an empty network. Equal seeds and equal calls give equal runs. */
    public PeerNetwork(long seed) {
        this.seed = seed;
        this.random = new Prng(seed);
    }

    /** Sets the one-way latency, which is drawn once for each connection. The default is 20 to 30 ms. */
    public PeerNetwork latency(Latency oneWay) {
        latency = oneWay;
        return this;
    }

    /** Sets the version that connections negotiate. The default is 1.2. */
    public PeerNetwork version(Version negotiated) {
        version = negotiated;
        return this;
    }

    /** Sets the rate of messages that peers expect on the topic. The default is 0, which turns P3 off. */
    public PeerNetwork expectPerSecond(double messages) {
        expectedPerSecond = messages;
        return this;
    }

    /** Adds an observer, and returns it. */
    public <T extends Observer> T observe(T observer) {
        observers.add(observer);
        return observer;
    }

    /** Adds honest peers that have joined the topic, and have no connections yet. */
    public List<SimPeer> add(int count, RouterConfig config) {
        List<SimPeer> added = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            SimPeer peer = new SimPeer(this, peers.size(), config, expectedPerSecond);
            peers.add(peer);
            byId.put(peer.id(), peer);
            added.add(peer);
            peer.start();
        }
        return added;
    }

    /** Connects two peers, and returns false if they are the same or already connected. */
    public boolean connect(SimPeer dialer, SimPeer listener) {
        if (dialer == listener || dialer.isConnectedTo(listener)) {
            return false;
        }
        long nanos = latency.nanos(random.nextLong());
        observers.forEach(observer -> observer.connected(dialer, listener));
        dialer.open(listener, nanos, version, true);
        listener.open(dialer, nanos, version, false);
        return true;
    }

    /** Lets each dialer connect to that many random peers among the listeners, or to as many as are left. */
    public void dial(List<SimPeer> dialers, List<SimPeer> listeners, int count) {
        List<SimPeer> shuffled = new ArrayList<>(listeners);
        for (SimPeer dialer : dialers) {
            for (int i = 0, made = 0; i < shuffled.size() && made < count; i++) {
                Collections.swap(shuffled, i, i + random.below(shuffled.size() - i));
                made += connect(dialer, shuffled.get(i)) ? 1 : 0;
            }
        }
    }

    /** Closes a connection, if there is one. Frames on their way are lost. */
    public void disconnect(SimPeer closer, SimPeer other) {
        if (closer.isConnectedTo(other)) {
            closer.close(other);
            other.close(closer);
            observers.forEach(observer -> observer.disconnected(closer, other));
        }
    }

    /** Schedules that many messages of that many bytes at a steady rate from now on, each from a random author. */
    public void publishSteadily(List<SimPeer> authors, int messages, double perSecond, int bytes) {
        if (messages > 0) {
            after(0, () -> authors.get(random.below(authors.size())).publish(bytes));
            after((long) (1e9 / perSecond), () -> publishSteadily(authors, messages - 1, perSecond, bytes));
        }
    }

    /** Lets virtual time pass. */
    public void run(Duration time) {
        long until = now() + time.toNanos();
        while (step(until)) {
            // Each step runs one event.
        }
    }

    /** Returns the seed. */
    public long seed() {
        return seed;
    }

    /** Returns all peers, by index. */
    public List<SimPeer> peers() {
        return Collections.unmodifiableList(peers);
    }

    /** Returns the peer with that id. */
    public SimPeer peer(PeerId id) {
        return requireNonNull(byId.get(id), "no such peer");
    }

    /** Returns the publication of which this message is a copy. */
    public Publication publication(Rpc.Message message) {
        Bytes seqno = requireNonNull(message.seqno());
        int number = 0;
        for (int i = Integer.BYTES; i < Long.BYTES; i++) {
            number = (number << Byte.SIZE) | (seqno.at(i) & 0xFF);
        }
        return publications.get(number);
    }

    /** Returns the bytes that all peers have sent, without TCP's and IP's headers. */
    public long bytesSent() {
        return bytesSent;
    }

    /** Returns a hash of the time, ends and size of every frame so far. */
    public long traceHash() {
        return traceHash;
    }

    void departed(SimPeer from, SimPeer to, Rpc frame, int bytes, long latencyNanos) {
        bytesSent += bytes;
        traceHash = Prng.mix(traceHash + now()) + (from.index() * 65_599 + to.index()) * 31L + bytes;
        observers.forEach(observer -> observer.departed(from, to, frame, bytes, latencyNanos));
    }

    Publication newPublication(SimPeer author, int bytes, boolean valid) {
        if (payload.length() != bytes) {
            payload = Bytes.adopt(new byte[bytes]);
        }
        int number = publications.size();
        Bytes from = author.id().bytes();
        byte[] id = Arrays.copyOf(from.toArray(), from.length() + Long.BYTES);
        putInt(id, number);
        Bytes seqno = Bytes.adopt(Arrays.copyOfRange(id, from.length(), id.length));
        Rpc.Message message = new Rpc.Message(TOPIC, payload, from, seqno, SIGNATURE, null);
        Publication publication = new Publication(number, author, now(), valid, MessageId.of(id), message);
        publications.add(publication);
        observers.forEach(observer -> observer.published(publication));
        return publication;
    }

    /** Writes a number into the last four bytes. */
    static void putInt(byte[] bytes, int number) {
        for (int i = 0; i < Integer.BYTES; i++) {
            bytes[bytes.length - 1 - i] = (byte) (number >>> (Byte.SIZE * i));
        }
    }
}
