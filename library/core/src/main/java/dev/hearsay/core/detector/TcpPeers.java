package dev.hearsay.core.detector;

import dev.hearsay.core.Address;
import dev.hearsay.core.Config;
import dev.hearsay.core.Message;
import dev.hearsay.core.StreamFailure;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The connections on which a node sends packets when it has no UDP, and what a failed connection proves there. Both
 * drivers follow these rules.
 *
 * <p>Packets flow one way, so those from a peer say nothing about the connection to it. Only a receipt on that
 * connection does. At most one packet in each protocol period asks for one, and a connection that owes a receipt for
 * two periods is replaced. The kernel would take data for a quarter of an hour.
 *
 * <p>With UDP, a refused stream and an unanswered ping are two independent signs of a death. Over TCP alone they are
 * one, and a proxy can cause it: a member whose sidecar has died is refused by its own machine, and the others' sidecars
 * accept connections to it and close them.
 *
 * @param <C> the driver's connection
 */
public final class TcpPeers<C> {
    /** So many connections stay open however idle they are. A guess. */
    public static final int KEPT = 128;

    /** Most connections, as in Alertmanager. The least recently used makes room. */
    public static final int MAX_OPEN = 1024;

    private static final long IDLE_NANOS = 60_000_000_000L;

    /** More than the probes that can be in flight. */
    private static final int MAX_CLOSED_PINGS = 256;

    private final long periodNanos;
    private final Consumer<C> closer;

    /** The least recently used first. */
    private final Map<Address, Peer<C>> peers = new LinkedHashMap<>();

    private final Set<Long> closedPings = new LinkedHashSet<>();

    private static final class Peer<C> {
        C connection;
        long usedAt;
        boolean heard;
        boolean givesReceipts;

        @Nullable Long askedAt;

        @Nullable Long doubtedAt;

        Peer(C connection) {
            this.connection = connection;
        }
    }

    /** The closer gets each connection that these rules discard. */
    public TcpPeers(Config config, Consumer<C> closer) {
        this.periodNanos = config.protocolPeriodNanos();
        this.closer = closer;
    }

    /** Returns the connection for a packet, which the dialer makes if there is no usable one. */
    public C use(Address to, long now, Supplier<C> dialer) {
        Peer<C> peer = peers.remove(to);
        if (peer != null && peer.doubtedAt != null && now - peer.doubtedAt > 2 * periodNanos) {
            closer.accept(peer.connection);
            peer = null;
        }
        if (peer == null) {
            peer = new Peer<>(dialer.get());
        }
        peer.usedAt = now;
        peers.put(to, peer);
        while (peers.size() > KEPT) {
            Iterator<Peer<C>> all = peers.values().iterator();
            Peer<C> oldest = all.next();
            if (peers.size() <= MAX_OPEN && now - oldest.usedAt < IDLE_NANOS) {
                break;
            }
            all.remove();
            closer.accept(oldest.connection);
        }
        return peer.connection;
    }

    /** Returns whether the packet for which {@link #use} was just called must ask for a receipt. */
    public boolean askForReceipt(Address to, long now) {
        Peer<C> peer = peers.get(to);
        if (peer == null || (peer.askedAt != null && now - peer.askedAt < periodNanos)) {
            return false;
        }
        peer.askedAt = now;
        if (peer.givesReceipts && peer.doubtedAt == null) {
            peer.doubtedAt = now;
        }
        return true;
    }

    /** Notes that a receipt has come on a connection. */
    public void onReceipt(Address from, C connection) {
        Peer<C> peer = peers.get(from);
        if (peer != null && peer.connection.equals(connection)) {
            peer.givesReceipts = true;
            peer.doubtedAt = null;
        }
    }

    /** Returns whether the connection to an address has given receipts, and has owed none for a whole period. */
    public boolean isConfirmed(Address to, long now) {
        Peer<C> peer = peers.get(to);
        return peer != null && peer.givesReceipts && !isOverdue(to, now);
    }

    /** Returns whether the connection to an address has been in doubt for a whole period. */
    public boolean isOverdue(Address to, long now) {
        Peer<C> peer = peers.get(to);
        return peer != null && peer.doubtedAt != null && now - peer.doubtedAt >= periodNanos;
    }

    /**
     * Returns whether the answer to a packet may travel in that packet's receipt. Only an ack without news may, so the
     * peer learns nothing about members that a stream ping would not tell it. A member that accepts no connections thus
     * cannot refute sooner, and nobody attracts news by naming another's address.
     */
    public boolean fitsReceipt(Address to, Message answer, long now) {
        return answer instanceof Message.Ack && isConfirmed(to, now);
    }

    /** Puts a connection in the place of another, which the caller closes. Returns false if that one is not in use. */
    public boolean replace(Address to, C old, C next) {
        Peer<C> peer = peers.get(to);
        if (peer == null || !peer.connection.equals(old)) {
            return false;
        }
        peer.connection = next;
        return true;
    }

    /** Returns the connection to an address, or null. */
    public @Nullable C find(Address to) {
        Peer<C> peer = peers.get(to);
        return peer == null ? null : peer.connection;
    }

    /** Returns the number of connections. */
    public int size() {
        return peers.size();
    }

    /** Forgets a connection that has ended. */
    public void onClosed(Address to, C connection) {
        if (connection.equals(find(to))) {
            peers.remove(to);
        }
    }

    /** Notes that a packet has come from the address. */
    public void onPacket(Address from) {
        Peer<C> peer = peers.get(from);
        if (peer != null) {
            peer.heard = true;
        }
    }

    /**
     * Notes that a probe has fallen back on a stream. That is the only sign against a connection that has never given a
     * receipt, such as one to Alertmanager.
     */
    public void onStreamPing(Address to, long now) {
        Peer<C> peer = peers.get(to);
        if (peer != null && !peer.givesReceipts && peer.doubtedAt == null) {
            peer.doubtedAt = now;
        }
    }

    /**
     * Returns what to tell the detector of a failed stream ping. A refusal counts only while a connection to another
     * member works. A close never counts: the first only makes the detector dial again.
     */
    public StreamFailure weigh(long stream, Address to, StreamFailure failure) {
        boolean misleading = switch (failure) {
            case REFUSED -> !reachesOtherThan(to);
            case CLOSED -> !closedPings.add(stream);
            default -> false;
        };
        if (closedPings.size() > MAX_CLOSED_PINGS) {
            closedPings.remove(closedPings.iterator().next());
        }
        return misleading ? StreamFailure.UNREACHABLE : failure;
    }

    private boolean reachesOtherThan(Address target) {
        return peers.entrySet().stream()
                .anyMatch(peer -> peer.getValue().heard && !peer.getKey().equals(target));
    }

    /** Keeps a packet that has waited for a connection from moving the coordinates: a handshake is no round trip. */
    public static Message withoutCoordinates(Message message) {
        if (message instanceof Message.Compound compound) {
            return new Message.Compound(
                    compound.parts().stream().map(TcpPeers::withoutCoordinates).toList());
        }
        return message instanceof Message.Ack ack
                ? new Message.Ack(ack.sequence(), null, ack.compact(), ack.stateSum())
                : message;
    }
}
