package dev.hearsay.gossipsub.testing;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.node.AddressLimits;
import dev.hearsay.gossipsub.node.Host;
import dev.hearsay.gossipsub.node.HostSettings;
import dev.hearsay.gossipsub.node.Reply;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.router.Version;
import dev.hearsay.gossipsub.wire.Signatures;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A stranger that breaks the rules, for tests of validators and scoring. It talks to all victims that are still
 * connected, and never redials. It signs what it sends, except on topics that are declared {@link #unsigned}. Lies can
 * be combined. See {@link SimulatedPeers#liar}.
 */
public final class Liar {
    private static final long LIE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MAX_REMEMBERED = 10_000;
    private static final int MAX_MESSAGE_BYTES = 1 << 30;

    private final VirtualNetwork network;
    private final Identity identity;
    private final VirtualHost host;
    private final Set<PeerId> victims = new LinkedHashSet<>();
    private final Set<String> unsigned = new HashSet<>();
    private final Set<String> relayed = new HashSet<>();
    private final Set<Rpc.Message> remembered = new LinkedHashSet<>();
    private long sequence;
    private long copies;

    Liar(VirtualNetwork network, List<Peer> targets) {
        if (targets.stream().anyMatch(target -> target.addresses().isEmpty())) {
            throw new IllegalArgumentException("a liar dials its victims, so each must listen");
        }
        this.network = network;
        identity = network.newIdentity();
        host = new VirtualHost(
                network,
                new HostSettings(
                        identity,
                        List.of(),
                        List.of(),
                        false,
                        MAX_MESSAGE_BYTES,
                        Integer.MAX_VALUE,
                        AddressLimits.DEFAULTS,
                        "liar"),
                null);
        host.start(new Ears());
        for (Peer target : targets) {
            host.dial(target.addresses().get(0), new Reply<>() {
                @Override
                public void done(@Nullable PeerId id) {}

                @Override
                public void failed(String cause) {
                    throw new IllegalStateException("the liar cannot reach " + target + ": " + cause);
                }
            });
        }
    }

    /** Returns the liar's id, for {@link Peer#explain}. */
    public PeerId id() {
        return host.id;
    }

    /** Returns whether the peer still has a connection to the liar. A peer hangs up on whom it graylists. */
    public boolean isConnectedTo(Peer victim) {
        return victims.contains(victim.id());
    }

    /** Sends this topic's messages without author and signature from here on. */
    public Liar unsigned(String topic) {
        unsigned.add(topic);
        return this;
    }

    /** Sends one message with this data, which no validator has seen. */
    public Liar publish(String topic, byte[] data) {
        return send(message(topic, data));
    }

    /** Sends one message in another peer's name, and so with a wrong signature. */
    public Liar impersonate(String topic, PeerId author, byte[] data) {
        Rpc.Message own = Signatures.sign(identity, topic, Bytes.of(data), ++sequence);
        return send(new Rpc.Message(topic, own.data(), author.bytes(), own.seqno(), own.signature(), null));
    }

    /**
     * Sends ten damaged copies of a valid sample each second: with a flipped bit, cut short, too long, or random. A
     * validator that throws on them ignores them, and the liar goes unpunished.
     */
    public Liar corrupt(String topic, byte[] sample) {
        byte[] copy = sample.clone();
        return repeat(() -> publish(topic, damage(copy)));
    }

    /** Announces ten messages each second, and delivers none of them. */
    public Liar breakPromises(String topic) {
        return repeat(() -> {
            Rpc.IHave promise = new Rpc.IHave(topic, List.of(MessageId.of(network.randomBytes(32))));
            send(new Rpc(List.of(), List.of(), List.of(promise), List.of(), List.of(), List.of(), List.of()));
        });
    }

    /** Takes a place in the topic's meshes, and forwards nothing. Only a topic with an expected rate notices that. */
    public Liar swallow(String topic) {
        List<Rpc.Subscription> subscription = List.of(new Rpc.Subscription(topic, true));
        return send(new Rpc(subscription, List.of(), List.of(), List.of(), List.of(topic), List.of(), List.of()));
    }

    /**
     * Forwards the topic's announcements at once and unchecked, so that it is often the first, and then never answers a
     * request of this protocol.
     */
    public Liar withhold(String topic, String protocol) {
        host.serve(requireNonNull(protocol, "protocol is null"));
        relayed.add(topic);
        return swallow(topic);
    }

    Liar send(Rpc rpc) {
        victims.forEach(victim -> host.send(victim, rpc));
        return this;
    }

    private Liar send(Rpc.Message message) {
        // A send queue merges copies with equal ids, and a liar may repeat itself.
        MessageId id = MessageId.of(Bytes.of(Long.toString(++copies)));
        victims.forEach(victim -> host.send(victim, id, message, null));
        return this;
    }

    private Rpc.Message message(String topic, byte[] data) {
        return unsigned.contains(topic)
                ? new Rpc.Message(topic, Bytes.of(data), null, null, null, null)
                : Signatures.sign(identity, topic, Bytes.of(data), ++sequence);
    }

    private Liar repeat(Runnable lie) {
        if (!victims.isEmpty()) {
            lie.run();
            host.schedule(LIE_INTERVAL_NANOS, () -> repeat(lie));
        }
        return this;
    }

    private byte[] damage(byte[] sample) {
        int kind = sample.length == 0 ? 3 : network.random.below(4);
        if (kind == 0) {
            byte[] flipped = sample.clone();
            flipped[network.random.below(flipped.length)] ^= (byte) (1 << network.random.below(8));
            return flipped;
        }
        if (kind == 1) {
            return Arrays.copyOf(sample, network.random.below(sample.length));
        }
        if (kind == 2) {
            return network.randomBytes(sample.length);
        }
        return Arrays.copyOf(sample, sample.length + 1 + network.random.below(64));
    }

    private final class Ears implements Host.Events {
        @Override
        public void gossips(PeerId peer, Version version) {
            victims.add(peer);
        }

        @Override
        public void received(PeerId peer, Rpc rpc) {
            for (Rpc.Message message : rpc.messages()) {
                if (relayed.contains(message.topic()) && remembered.add(message)) {
                    send(message);
                }
                if (remembered.size() > MAX_REMEMBERED) {
                    remembered.remove(remembered.iterator().next());
                }
            }
        }

        @Override
        public void disconnected(PeerId peer, String cause) {
            victims.remove(peer);
        }

        @Override
        public void connected(PeerId peer, Multiaddr remote, boolean outbound) {}

        @Override
        public void identified(
                PeerId peer, String agent, List<String> protocols, List<Multiaddr> listen, @Nullable Bytes record) {}

        @Override
        public void requested(PeerId peer, String protocol, Bytes body, Reply<Bytes> answer) {}

        @Override
        public void dropped(@Nullable PeerId peer, DropReason reason) {}
    }
}
