package dev.hearsay.sim;

import dev.hearsay.core.Address;
import dev.hearsay.core.StreamFailure;
import dev.hearsay.sim.digest.Digest;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Models TCP on the simulated network, for connections that stay open. A lost segment is sent again: after a round trip
 * if three segments follow it (fast retransmit), and otherwise after a timeout that doubles. There is no congestion
 * control. Internal.
 */
public final class TcpModel {
    /** Linux's shortest retransmission timeout. */
    public static final long RETRANSMIT_NANOS = 200_000_000;

    private static final int SEGMENT_BYTES = 1448;
    private static final int DUPLICATE_ACKS = 3;
    private static final int MAX_ATTEMPTS = 4;

    private final Engine engine;
    private int segments;

    /** Models the timeline's network. */
    public TcpModel(Timeline timeline) {
        this.engine = timeline.engine();
    }

    /** Returns the machine with this address, or null. */
    public @Nullable SimNode at(Address address) {
        return engine.at(address);
    }

    /** Returns whether the members use the TCP transport. */
    public boolean isOnlyTransport() {
        return engine.tcp().enabled();
    }

    /** Returns how a dead proxy fails a connection; null if there is none. */
    public @Nullable StreamFailure proxyFailure(SimNode from, SimNode to) {
        return engine.tcp().proxyFailure(from, to);
    }

    /** Sends and counts bytes. Returns the nanoseconds until all have arrived, or -1 if the sender must try again. */
    public long send(SimNode from, SimNode to, int bytes, boolean opening) {
        Links links = engine.links();
        if (from.isBlocked() || to.isBlocked() || to.isOff() || links.stopsStream(from.index(), to.index(), opening)) {
            return -1;
        }
        Path path = links.path(from.index(), to.index());
        long latency = latency(from, to);
        long recovery = 0;
        long sent = 0;
        for (int left = bytes; left > 0; left -= SEGMENT_BYTES) {
            int losses = 0;
            while (lost(path, from, to)) {
                if (++losses > MAX_ATTEMPTS) {
                    return -1;
                }
            }
            sent += (losses + 1L) * Math.min(left, SEGMENT_BYTES);
            boolean fast = left > DUPLICATE_ACKS * SEGMENT_BYTES;
            recovery = Math.max(recovery, fast ? 2 * latency * losses : RETRANSMIT_NANOS * ((1L << losses) - 1));
        }
        engine.countStream(from, sent);
        engine.countBetweenZones(from, to, sent);
        to.streamBytesReceived += bytes;
        long uplink = path.limited() ? path.streamUplink(from.index(), sent, engine.now(), Long.MAX_VALUE) : 0;
        return uplink + recovery + latency;
    }

    /** Returns a test, for later, of whether what the machine's process writes now has been lost with that process. */
    public BooleanSupplier lossWithSender(SimNode from, SimNode to, int bytes) {
        SimProcess sender = from.process();
        Path path = engine.links().path(from.index(), to.index());
        long now = engine.now();
        long leaves = now
                + (path.limited() ? path.streamUplink(from.index(), 0, now, Long.MAX_VALUE) + path.nanos(bytes) : 0);
        return () -> sender != null && sender.hasLost(now, leaves);
    }

    /** Returns how long these bytes take from the first to the last; 0 without a limit on the bandwidth. */
    public long transferNanos(SimNode from, SimNode to, int bytes) {
        Path path = engine.links().path(from.index(), to.index());
        return path.limited() ? path.nanos(bytes) : 0;
    }

    /** Returns whether the sender's own machine rejects a dial at once. */
    public boolean lacksRoute(SimNode from, SimNode to) {
        return engine.links().refuses(from.index(), to.index());
    }

    /** Returns whether a firewall refuses a dial in the other machine's name. */
    public boolean isRejected(SimNode from, SimNode to) {
        return engine.links().rejects(from.index(), to.index());
    }

    /** Returns whether a machine accepts a dial for its paused process. */
    public boolean acceptsWhilePaused(SimNode from, SimNode to) {
        Links links = engine.links();
        return !isOnlyTransport()
                && to.isPaused()
                && !links.cutsStream(from.index(), to.index(), true)
                && !links.cutsStream(to.index(), from.index(), false);
    }

    /** Returns the nanoseconds of one way without loss. */
    public long latency(SimNode from, SimNode to) {
        return engine.links().path(from.index(), to.index()).latency(fate(from, to));
    }

    private boolean lost(Path path, SimNode from, SimNode to) {
        long fate = fate(from, to);
        return path.corrupted(fate) || engine.links().lost(path, from.index(), to.index(), fate);
    }

    private long fate(SimNode from, SimNode to) {
        return engine.links().fate(from.index(), to.index(), Digest.KINDS, segments++);
    }
}
