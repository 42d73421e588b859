package dev.hearsay.gossipsub.net;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.node.Host;
import dev.hearsay.gossipsub.node.HostSettings;
import dev.hearsay.gossipsub.node.Reply;
import dev.hearsay.gossipsub.wire.LocalPeer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A host's connections: which are let in, which of two to one peer stays, and what all may hold. On the loop only. */
final class Channels {
    /** Inbound connections before their handshake has ended. A further one ends the oldest. */
    static final int MAX_HANDSHAKES = 64;

    /** For connecting and the handshake together. */
    static final int HANDSHAKE_SECONDS = 15;

    final LocalPeer local;
    final Host.Events events;

    private final EventLoop loop;
    private final PeerId self;
    private final HostSettings settings;
    private final long maxHeldBytes;
    /** Every open socket, oldest first. */
    private final Set<PeerChannel> all = new LinkedHashSet<>();

    private final Map<PeerId, PeerChannel> peers = new HashMap<>();
    private long heldBytes;
    private @Nullable Runnable closing;

    Channels(EventLoop loop, HostSettings settings, long maxHeldBytes, LocalPeer local, Host.Events events) {
        this.loop = loop;
        this.local = local;
        this.events = events;
        self = settings.identity().peerId();
        this.settings = settings;
        this.maxHeldBytes = maxHeldBytes;
    }

    /** Returns the connection to a peer, if its handshake has ended. */
    @Nullable PeerChannel get(PeerId peer) {
        return peers.get(peer);
    }

    List<PeerChannel> all() {
        return List.copyOf(all);
    }

    void connect(InetSocketAddress target, @Nullable PeerId expected, Reply<PeerId> reply) {
        if (expected != null && peers.containsKey(expected)) {
            reply.done(expected);
        } else if (closing != null) {
            reply.failed("this peer is closing");
        } else if (all.stream().filter(PeerChannel::isDialling).count() + peers.size() >= settings.maxConnections()) {
            events.dropped(expected, DropReason.CONNECTION_LIMIT);
            reply.failed("this peer has reached maxConnections, " + settings.maxConnections());
        } else {
            open(target, expected, reply);
        }
    }

    private void open(InetSocketAddress target, @Nullable PeerId expected, Reply<PeerId> reply) {
        Channel socket;
        try {
            socket = new NioSocketChannel();
        } catch (ChannelException e) {
            reply.failed(Sockets.describe(e));
            return;
        }
        Multiaddr remote = Multiaddr.of(target);
        PeerChannel added = add(socket, expected == null ? remote : remote.withPeerId(expected), true);
        added.await(List.of(reply));
        added.connect(loop, target);
    }

    /** Takes an inbound socket, or closes it. */
    void accept(Channel socket, Multiaddr remote) {
        if (closing != null || !hasInboundRoom() || isCrowded(remote)) {
            events.dropped(null, DropReason.CONNECTION_LIMIT);
            socket.unsafe().closeForcibly();
            return;
        }
        List<PeerChannel> shaking =
                all.stream().filter(c -> !c.dialled && peers.get(c.peer()) != c).toList();
        if (shaking.size() >= MAX_HANDSHAKES) {
            shaking.get(0).abort("too many handshakes at once");
        }
        add(socket, remote, false).register(loop);
    }

    private boolean hasInboundRoom() {
        long inbound = peers.values().stream().filter(c -> !c.dialled).count();
        return settings.hasInboundRoom(peers.size(), inbound);
    }

    private boolean isCrowded(Multiaddr remote) {
        return settings.perAddress()
                .isCrowded(remote, all.stream().filter(c -> !c.dialled).map(c -> c.network));
    }

    private PeerChannel add(Channel socket, Multiaddr remote, boolean dialled) {
        PeerChannel added = new PeerChannel(this, socket, remote, dialled);
        all.add(added);
        return added;
    }

    /** Gives up our second dial to a peer before that learns who we are, so that it never has to choose. */
    void secured(PeerChannel channel, PeerId peer) {
        if (channel.dialled) {
            PeerChannel first = peers.containsKey(peer)
                    ? peers.get(peer)
                    : all.stream()
                            .filter(c -> c != channel && c.isDialling() && peer.equals(c.peer()))
                            .findFirst()
                            .orElse(null);
            if (first != null) {
                channel.yieldTo(first);
            }
        }
    }

    /**
     * Decides whether a connection becomes the peer's. If two peers dial each other at once, both keep the connection
     * that the lower id dialled. Otherwise the newer one wins, because the peer may have restarted.
     */
    boolean admit(PeerChannel channel, PeerId peer) {
        PeerChannel old = peers.get(peer);
        if (old == null && !channel.dialled && !hasInboundRoom()) {
            events.dropped(peer, DropReason.CONNECTION_LIMIT);
            channel.abort("this peer has reached maxConnections");
            return false;
        }
        if (old != null) {
            boolean crossed = old.dialled != channel.dialled
                    && channel.startedAt - old.startedAt < TimeUnit.SECONDS.toNanos(HANDSHAKE_SECONDS);
            if (crossed && old.dialled == (self.compareTo(peer) < 0)) {
                channel.yieldTo(old);
                return false;
            }
            old.abort("a newer connection has replaced it");
        }
        peers.put(peer, channel);
        return true;
    }

    /** Notes that a connection is over, though its socket may linger. */
    void ended(PeerChannel channel) {
        peers.remove(channel.peer(), channel);
    }

    void socketClosed(PeerChannel channel) {
        all.remove(channel);
        if (closing != null && all.isEmpty()) {
            closing.run();
        }
    }

    /** Adds to what the peers make us hold. */
    void hold(long bytes) {
        heldBytes += bytes;
        if (bytes > 0 && heldBytes > maxHeldBytes) {
            PeerChannel largest = Collections.max(all, Comparator.comparingLong(PeerChannel::heldBytes));
            events.dropped(largest.peer(), DropReason.CONNECTION_LIMIT);
            largest.abort("its unfinished transfers took the most memory, and all may take " + maxHeldBytes + " bytes");
        }
    }

    /** Lets each connection write what is queued and end. Runs the task when all sockets are closed. */
    void close(Runnable closed) {
        closing = closed;
        all().forEach(PeerChannel::drain);
        if (all.isEmpty()) {
            closed.run();
        }
    }
}
