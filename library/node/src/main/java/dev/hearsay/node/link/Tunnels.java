package dev.hearsay.node.link;

import dev.hearsay.api.message.RequestException;
import dev.hearsay.core.Address;
import dev.hearsay.core.membership.Member;
import dev.hearsay.node.link.Tunnel.Signal;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Tunnel}s that this member has opened, accepted, or joined as a relay. On the loop.
 *
 * <p>A carrier is always a direct link, so tunnels form no cycle. The relay tells the acceptor who has dialed, and could lie.
 * So at an end whose certificates bind names, a tunnel carries nothing. It only shows that the direct way is broken.
 */
final class Tunnels implements Links.Receiver {
    private static final Signal[] SIGNALS = Signal.values();

    /** How long a relay that stops waits for its tunnels to move: two steps of a search. There may be no other relay. */
    private static final long MOVE_NANOS = 2 * DialedPath.PATIENCE_NANOS;

    private record Key(Link carrier, long id) {}

    private final Links links;
    private final Map<Key, Tunnel> open = new LinkedHashMap<>();
    private long stoppingSince;

    Tunnels(Links links) {
        this.links = links;
    }

    /** Starts to connect through a relay. Returns null if this member cannot ask that relay. */
    @Nullable Tunnel dial(String relay, String member, Address address, Connection.Listener listener) {
        return open(relay, links.self(), member, address.toString(), listener);
    }

    private @Nullable Tunnel open(
            String hop, String from, String to, String address, Connection.@Nullable Listener listener) {
        Link carrier;
        try {
            carrier = links.carrierTo(hop);
        } catch (RequestException e) {
            return null;
        }
        if (carrier.relay() != null || isFull()) {
            return null;
        }
        links.listen(this);
        carrier.checkIfQuiet();
        Tunnel tunnel = add(new Tunnel(links, carrier, links.nextUse(), to, listener));
        tunnel.send(
                Signal.OPEN,
                new BinaryWriter().text(from).text(to).text(address).toArray());
        return tunnel;
    }

    @Override
    public void onFrame(Link link, Frame frame) {
        BinaryReader head = new BinaryReader("a tunnel's head", frame.head());
        Signal signal = head.ordinal(SIGNALS, Signal.UNKNOWN);
        long id = -head.i64();
        Tunnel tunnel = open.get(new Key(link, id));
        if (tunnel != null) {
            tunnel.onFrame(signal, frame.body());
        } else if (signal == Signal.CHUNK || (signal == Signal.OPEN && !onOpen(link, id, frame.body()))) {
            link.send(Tunnel.frame(Signal.CLOSE, id, Frame.EMPTY));
        }
    }

    /** Returns false to refuse the tunnel. */
    private boolean onOpen(Link link, long id, byte[] body) {
        BinaryReader in = new BinaryReader("a tunnel's ends", body);
        String from = in.text();
        String to = in.text();
        String address = in.text();
        Member target = links.loop.member(to);
        if (id >= 0 || link.relay() != null || isFull() || !links.canTunnel(links.self())) {
            return false;
        }
        if (to.equals(links.self())) {
            Tunnel accepted = add(new Tunnel(links, link, id, from, null));
            accepted.send(links.bindsNames ? Signal.REACHED : Signal.OPENED, Frame.EMPTY);
            links.paths.onOpened(accepted);
            return true;
        }
        // At another address, the name may belong to another process than the dialer means.
        if (links.isStopping() || target == null || !target.address().toString().equals(address)) {
            return false;
        }
        Tunnel out = open(to, link.member(), to, address, null);
        if (out != null) {
            out.onward = add(new Tunnel(links, link, id, link.member(), null));
            out.onward.onward = out;
        }
        return out != null;
    }

    private boolean isFull() {
        return open.size() >= links.config.maxLinks();
    }

    private Tunnel add(Tunnel tunnel) {
        open.put(new Key(tunnel.carrier, tunnel.id), tunnel);
        tunnel.carrier.carry(1);
        return tunnel;
    }

    void remove(Tunnel tunnel) {
        open.remove(new Key(tunnel.carrier, tunnel.id));
        tunnel.carrier.carry(-1);
        links.paths.onClosed(tunnel);
    }

    @Override
    public void onDown(Link link, String reason) {
        for (Tunnel tunnel : List.copyOf(open.values())) {
            if (tunnel.carrier == link) {
                tunnel.fail("the connection to the relay '" + link.member() + "' is down: " + reason);
            }
        }
    }

    @Override
    public void onDropped(Link link, byte[] head) {
        BinaryReader in = new BinaryReader("a tunnel's head", head);
        in.u8();
        Tunnel tunnel = open.get(new Key(link, -in.i64()));
        if (tunnel != null) {
            tunnel.fail("a chunk from it exceeds maxBufferedBytes");
        }
    }

    /** Tells the dialers of the tunnels that this member relays to find another relay. */
    void onStopping() {
        stoppingSince = links.loop.nanoTime();
        open.values().stream()
                .filter(tunnel -> tunnel.onward != null && tunnel.id < 0)
                .forEach(tunnel -> tunnel.send(Signal.MOVE, Frame.EMPTY));
    }

    boolean areMoving() {
        return links.loop.nanoTime() - stoppingSince < MOVE_NANOS
                && open.values().stream().anyMatch(tunnel -> tunnel.onward != null);
    }
}
