package dev.hearsay.node.link;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Address;
import org.jspecify.annotations.Nullable;

/**
 * The dialer's end of a {@link Path}. It dials the member directly, and also through a relay if that stays unanswered. The first
 * answer wins. As long as the path leads through a relay, it dials directly again and again, and moves when that works. On the loop.
 *
 * <p>If the dial fails outright, the member has probably crashed, but a firewall looks the same. The link then fails as soon as
 * the first relays have failed too, or after {@link #PATIENCE_NANOS}.
 */
final class DialedPath extends Path {
    /** How long a dial may stay unanswered, and the pause between attempts. It exceeds a handshake between continents. */
    static final long PATIENCE_NANOS = 1_000_000_000;

    /** TCP's retries get ever rarer, so a new dial finds a healed link sooner. */
    static final long REDIAL_NANOS = 4 * PATIENCE_NANOS;

    private final Address address;

    /** The legs that are still connecting. */
    private @Nullable Leg direct;

    private @Nullable Leg relayed;

    private long dialedAt;
    private long movingSince;
    private String directFailure = "";
    private boolean turnedAway;
    private Runnable cancelTimer = () -> {};

    private DialedPath(Links links, Link link, Address address) {
        super(links, link);
        this.address = address;
    }

    static Connection dial(Links links, Link link, Address address) {
        DialedPath path = new DialedPath(links, link, address);
        path.dialDirectly();
        // Not at once, because the link to the relay may have to be dialed too.
        boolean known = links.paths.relayTo(link.member()) != null;
        path.cancelTimer = links.loop.schedule(path::tick, known ? 0 : PATIENCE_NANOS);
        return path;
    }

    private void dialDirectly() {
        Leg leg = new Leg(this);
        leg.connection = links.dial(link.member(), address, leg);
        direct = leg;
        dialedAt = links.loop.nanoTime();
    }

    private void tick() {
        cancelTimer = links.loop.schedule(this::tick, PATIENCE_NANOS);
        long now = links.loop.nanoTime();
        if (hasNoLeg() && now - dialedAt >= PATIENCE_NANOS) {
            listener.onClosed(directFailure);
            return;
        }
        if (next != null && now - movingSince >= links.handshakeNanos) {
            drop(next, true);
            next = null;
        }
        if (reading != null && next == null && (direct == null || now - dialedAt >= REDIAL_NANOS)) {
            drop(direct, true);
            dialDirectly();
        }
        if (needsRelay()) {
            links.paths.await(this);
            // A known relay gets as long as the direct dial.
            if ((relayed != null || !dialThroughRelay()) && !awaitsBusyMember(now)) {
                links.paths.search(link);
            }
        }
    }

    /** A machine that has accepted the dial is in reach. Its member is probably busy, and relays would only add to its work. */
    private boolean awaitsBusyMember(long now) {
        return reading == null && direct != null && direct.accepted && now - dialedAt < REDIAL_NANOS;
    }

    private boolean needsRelay() {
        return reading == null
                ? link.isWanted()
                : next == null && reading.connection instanceof Tunnel tunnel && tunnel.mustMove();
    }

    /** Dials through the known relay, if that is of use and has not been done. Returns whether it has dialed. */
    boolean dialThroughRelay() {
        String relay = links.paths.relayTo(link.member());
        if (relay == null || !needsRelay() || (relayed != null && relay.equals(relayed.connection.relay()))) {
            return false;
        }
        Leg leg = new Leg(this);
        Tunnel tunnel = links.tunnels().dial(relay, link.member(), address, leg);
        if (tunnel == null) {
            links.paths.forget(link.member(), relay);
            return false;
        }
        leg.connection = tunnel;
        drop(relayed, true);
        relayed = leg;
        return true;
    }

    @Override
    void onWritable(Leg leg) {
        if (leg != direct && leg != relayed) {
            super.onWritable(leg);
            return;
        }
        if (leg.connection instanceof Tunnel tunnel && tunnel.barred) {
            tunnel.fail("its certificates bind names");
            return;
        }
        drop(leg == direct ? relayed : null, true);
        direct = leg == direct ? null : direct;
        relayed = null;
        if (reading == null) {
            begin(leg);
        } else if (next == null) {
            next = leg;
            movingSince = links.loop.nanoTime();
            leg.move = links.nextUse() + " " + id;
            leg.send(ChunkTypes.RESUME, leg.move);
        } else {
            drop(leg, true);
        }
    }

    private void begin(Leg leg) {
        use(leg);
        if (relay() == null) {
            settle();
        } else {
            id = links.self() + "/" + links.loop.wallMillis() + "/" + links.nextUse();
            leg.send(ChunkTypes.BEGIN, id);
            links.paths.onRelayed(this);
        }
        listener.onWritable();
    }

    @Override
    void onMoved() {
        super.onMoved();
        if (relay() == null) {
            settle();
        }
    }

    private void settle() {
        stopDialing(true);
        links.paths.forget(link.member());
    }

    @Override
    void onClosed(Leg leg, String reason) {
        if (leg == reading) {
            super.onClosed(leg, reason);
        } else if (leg == next) {
            // If the acceptor has moved all the same, its END fails the link.
            next = null;
        } else if (leg == direct) {
            direct = null;
            directFailure = reason;
            turnedAway = leg.accepted;
            onAttemptFailed();
        } else {
            relayed = null;
            links.paths.forget(link.member(), requireNonNull(leg.connection.relay()));
            onAttemptFailed();
        }
    }

    private void onAttemptFailed() {
        if (hasNoLeg() && !dialThroughRelay()) {
            links.paths.search(link);
            if (!turnedAway && needsRelay() && links.paths.isSearching(link.member())) {
                links.paths.await(this);
            } else {
                listener.onClosed(directFailure);
            }
        }
    }

    /** The search has ended, and has left no relay to dial through. */
    void onNoRelay() {
        if (hasNoLeg()) {
            listener.onClosed(directFailure);
        }
    }

    private boolean hasNoLeg() {
        return reading == null && direct == null && relayed == null;
    }

    private void stopDialing(boolean abort) {
        cancelTimer.run();
        drop(direct, abort);
        drop(relayed, abort);
        direct = null;
        relayed = null;
        links.paths.stopAwaiting(this);
    }

    @Override
    void end(boolean abort) {
        stopDialing(abort);
        super.end(abort);
    }
}
