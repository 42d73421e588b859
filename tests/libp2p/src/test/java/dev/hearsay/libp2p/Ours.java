package dev.hearsay.libp2p;

import static org.awaitility.Awaitility.await;

import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.PeerInfo;
import dev.hearsay.gossipsub.PeerTopic;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** A Hearsay peer on loopback that has subscribed to {@link #TOPIC}. */
final class Ours implements AutoCloseable {
    static final String TOPIC = "blöcke/1";

    final Peer peer;
    final PeerTopic topic;
    /** Each as {@link #line}. */
    final List<String> received = new CopyOnWriteArrayList<>();

    Ours(Peer.Builder builder) {
        this(builder, rules -> rules);
    }

    Ours(Peer.Builder builder, UnaryOperator<PeerTopic.Builder> rules) {
        peer = builder.listen("/ip4/127.0.0.1/tcp/0").start();
        topic = rules.apply(peer.topic(TOPIC).publishTimeout(Duration.ofMinutes(1)))
                .join();
        topic.subscribe(m -> received.add(line(m.author().map(PeerId::toString).orElse("nobody"), m.data())));
    }

    /** Returns a message's author and the SHA-256 of its data. */
    static String line(Object author, byte[] data) {
        try {
            return author + " "
                    + HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(data));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    static void until(String what, Callable<Boolean> condition) {
        await(what).pollInSameThread().atMost(Duration.ofMinutes(1)).until(condition);
    }

    Multiaddr address() {
        return peer.addresses().get(0);
    }

    Optional<PeerInfo> neighbor(PeerId id) {
        return peer.peers().stream().filter(info -> info.id().equals(id)).findAny();
    }

    /** Waits until each side knows of the other's subscription, and ours has the other in its mesh. */
    void awaitMesh(Other other) {
        until(
                "the other knows our topic",
                () -> other.subscribers(TOPIC).contains(peer.id().toString()));
        until(
                "the other is in our mesh",
                () -> neighbor(other.id())
                        .filter(info -> info.meshes().contains(TOPIC))
                        .isPresent());
    }

    @Override
    public void close() {
        peer.close();
    }
}
