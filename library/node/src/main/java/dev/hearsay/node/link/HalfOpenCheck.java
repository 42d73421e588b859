package dev.hearsay.node.link;

import org.jspecify.annotations.Nullable;

/**
 * Keeps calls out of a quiet connection until it has answered a ping. The other end may have aborted the connection during
 * a cut, or a firewall may have forgotten it. A call that is written there must fail, because it may have run. A call that
 * has waited can take another link.
 *
 * <p>A working connection costs one round trip, and a half-open one answers with a reset. Silence is ambiguous, so a second
 * link is dialled beside the first. A paused member answers on both, and keeps the first. On the loop.
 */
final class HalfOpenCheck {
    /** Longer than a round trip with one lost segment, so that a working connection rarely costs a handshake. A guess. */
    private static final long DIAL_AFTER_NANOS = 1_000_000_000;

    private final Links links;
    private final Link link;

    /** Earlier calls may still arrive after a short cut, so only {@link Liveness} may give their link up. */
    private final boolean callsInFlight;

    private Runnable cancelTimer = () -> {};
    private @Nullable Link spare;

    /** The ping is overdue, and nothing shows that another connection would do better. */
    private boolean unreachable;

    private HalfOpenCheck(Links links, Link link, boolean callsInFlight) {
        this.callsInFlight = callsInFlight;
        this.links = links;
        this.link = link;
    }

    static HalfOpenCheck start(Links links, Link link, boolean callsInFlight) {
        HalfOpenCheck check = new HalfOpenCheck(links, link, callsInFlight);
        check.cancelTimer = links.loop.schedule(check::onOverdue, DIAL_AFTER_NANOS);
        return check;
    }

    private void onOverdue() {
        unreachable = true;
        spare = link.isQuiet() ? link.siblings().dialSpare(link) : null;
    }

    /** A later link to the same member has finished its handshake. */
    void onOpened(Link later) {
        if (later == spare) {
            unreachable = false;
            cancelTimer.run();
            cancelTimer = links.loop.schedule(this::failIfQuiet, Link.PREDECESSOR_NANOS);
        }
    }

    private void failIfQuiet() {
        if (!callsInFlight && link.isQuiet()) {
            link.fail("it answers only on a new connection");
        }
    }

    /** The member's machine has ended the connection. */
    void onReset() {
        unreachable = false;
    }

    /** The link is going down. Returns whether the calls that have waited may take the next one. */
    boolean handOver() {
        return !unreachable && link.siblings().replace(link, spare);
    }

    void cancel() {
        cancelTimer.run();
    }
}
