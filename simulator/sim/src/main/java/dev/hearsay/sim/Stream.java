package dev.hearsay.sim;

import dev.hearsay.core.Address;
import dev.hearsay.core.StreamFailure;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.sim.digest.Digest;
import dev.hearsay.sim.time.Occurrence;
import org.jspecify.annotations.Nullable;

/**
 * One stream: a connection, a request, at most one reply. The handshake takes one round trip, request and reply
 * another.
 *
 * <p>The opener is answered exactly once. A machine without a process refuses the connection; when it is cut off, or
 * when the process there is paused, the stream times out after {@link dev.hearsay.core.Config#streamTimeoutNanos()}. A
 * request to a paused process waits with the packets, and is answered if the process resumes in time.
 *
 * <p>Only silence ends a transfer of shared state: while its request or reply is crossing a slow link, the timeout
 * waits.
 *
 * <p>A stream whose request {@linkplain StreamMessage#holds holds} it stays open once there is a connection. When one
 * side closes it, or its process ends, the other hears of it one way later, unless they are cut off from each other:
 * then it stays open there, as nobody sends anything.
 */
final class Stream {
    /** Stands for a broken stream among the ordinals of failures. */
    private static final long BROKEN = -2;

    /** How long a dead proxy takes to fail a dial. */
    private static final long PROXY_NANOS = 500_000;

    private static final int CONNECT = 1;
    private static final int ACCEPT = 2;
    private static final int REQUEST = 3;
    private static final int REPLY = 4;
    private static final int CLOSE = 5;

    private final Engine engine;
    private final SimProcess opener;
    private final long id;
    private final @Nullable SimNode target;
    private final Address address;

    /** The target's address at the opening. Behind a load balancer it is not the one that was dialed. */
    private final Address targetAddress;

    private final StreamMessage request;
    private final int kind;
    private final long digest;
    private final long fate;
    private @Nullable SimProcess acceptor;
    private long number;
    /** Whether the opener has stopped waiting. */
    private boolean answered;
    /** Whether the opener has a connection. */
    private boolean connected;
    /** When the last byte of a transfer that is under way arrives; 0 if there has been none. */
    private long flowsUntil;

    /** Whether a transfer has outlasted the timeout. */
    private boolean prolonged;

    /** Whether the acceptor holds it open. */
    private boolean held;

    /**
     * A stream that is about to be opened.
     *
     * @param id the opener's number for it
     * @param address whom to reach
     */
    Stream(Engine engine, SimProcess opener, long id, Address address, StreamMessage request) {
        this.engine = engine;
        this.opener = opener;
        this.id = id;
        this.target = engine.connect(address);
        this.address = address;
        this.targetAddress = engine.isBalancer(address) && target != null ? target.address() : address;
        this.request = request;
        this.kind = engine.look(request).kind();
        this.digest = engine.look(request).hash();
        SimNode from = opener.node();
        this.fate =
                engine.links().fate(from.index(), target == null ? -1 : target.index(), kind, from.nextOfKind(kind));
    }

    /** Returns the machine that opened it. */
    SimNode opener() {
        return opener.node();
    }

    boolean isAnswered() {
        return answered;
    }

    boolean awaitsReplyFrom(Address acceptor) {
        return connected && !answered && address.equals(acceptor);
    }

    /** Schedules the opener's timeout. */
    void limit() {
        SimNode from = opener.node();
        long limit = engine.after(from, engine.config().streamTimeoutNanos());
        engine.add(new Answer(limit, from.index(), from.nextSequence(), null, StreamFailure.TIMEOUT));
    }

    /** Begins the handshake. */
    void connect() {
        SimNode from = opener.node();
        StreamFailure onTheWay = target == null ? null : engine.tcp().proxyFailure(from, target);
        if (target != null && engine.links().rejects(from.index(), target.index())) {
            onTheWay = StreamFailure.REFUSED;
        }
        if (onTheWay != null) {
            engine.add(new Answer(engine.now() + PROXY_NANOS, from.index(), from.nextSequence(), null, onTheWay));
        } else if (target != null) {
            step(CONNECT, opener.node(), target);
        }
    }

    /** Sends the acceptor's reply, unless the opener no longer waits. */
    void reply(StreamMessage reply) {
        SimProcess from = acceptor;
        if (from != null && held) {
            held = false;
            from.release(number);
        }
        if (from != null && !answered) {
            answer(from.node(), reply, StreamFailure.CLOSED);
        }
    }

    /** Closes one side. That side hears no more, and the other is told if it is still there. */
    void close(boolean byOpener) {
        SimProcess other = acceptor;
        if (byOpener) {
            answered = true;
            breakFor(other);
        } else if (other != null) {
            held = false;
            answer(other.node(), null, StreamFailure.CLOSED);
        }
        if (other != null && request.holds()) {
            SimNode from = byOpener ? opener.node() : other.node();
            SimNode to = byOpener ? other.node() : opener.node();
            if (latency(CLOSE, from, to) < 0) {
                engine.add(new CloseAgain(byOpener, from, to));
            }
        }
    }

    /** A kernel repeats a close that a cut has stopped, or answers a keep-alive with a reset. */
    private final class CloseAgain extends Occurrence {
        private final boolean byOpener;

        CloseAgain(boolean byOpener, SimNode from, SimNode to) {
            super(engine.now() + engine.config().streamTimeoutNanos(), to.index(), from.index(), from.nextSequence());
            this.byOpener = byOpener;
        }

        @Override
        public void arrive() {
            SimProcess other = byOpener ? acceptor : opener;
            if (other != null && other.node().process() == other && other.held().containsValue(Stream.this)) {
                close(byOpener);
            }
        }
    }

    /** Breaks it in the network, so that both sides are told. */
    void cutOnTheWay() {
        SimProcess other = acceptor;
        breakFor(other);
        if (connected && other != null) {
            answer(other.node(), null, StreamFailure.CLOSED);
        }
    }

    private void breakFor(@Nullable SimProcess side) {
        if (side != null && held) {
            long latency = latency(CLOSE, opener.node(), side.node());
            if (latency >= 0) {
                engine.add(new Break(engine.now() + latency, side));
            }
        }
    }

    /** Puts the next leg on the way. If it cannot get through, nothing more happens until the timeout. */
    private void step(int leg, SimNode from, SimNode to) {
        long latency = latency(leg, from, to);
        if (latency >= 0) {
            engine.add(new Leg(engine.now() + latency, leg, from, to));
        }
    }

    /** Sends the outcome to the opener. Without a reply or a failure, the request was taken and expects no reply. */
    private void answer(SimNode from, @Nullable StreamMessage reply, @Nullable StreamFailure failure) {
        long latency = reply == null ? latency(REPLY, from, opener.node()) : carried(REPLY, from, opener.node(), reply);
        if (latency >= 0) {
            engine.add(new Answer(engine.now() + latency, from.index(), from.nextSequence(), reply, failure));
        }
    }

    /** Returns how long a leg with data takes, including the time in the sender's uplink. */
    private long carried(int leg, SimNode from, SimNode to, StreamMessage data) {
        Path path = engine.links().path(from.index(), to.index());
        long latency = latency(leg, from, to);
        if (latency < 0 || !path.limited()) {
            return latency;
        }
        long patience = engine.config().streamTimeoutNanos();
        long bytes = engine.sizes().of(data);
        if (data instanceof StreamMessage.StateExchange) {
            flowsUntil = engine.now() + path.transferUplink(from.index(), bytes, engine.now(), patience) + latency;
            return flowsUntil - engine.now();
        }
        long uplink = path.streamUplink(from.index(), bytes, engine.now(), patience);
        return uplink < 0 ? -1 : uplink + latency;
    }

    /** Returns whether a transfer has moved within the timeout, and can go on. */
    private boolean flows() {
        return flowsUntil > 0 && flowsUntil > engine.now() - engine.config().streamTimeoutNanos() && intact();
    }

    /** Returns whether both processes are there, and nothing is cut between them. */
    private boolean intact() {
        SimProcess other = acceptor;
        return other != null
                && other.node().process() == other
                && opener.node().process() == opener
                && !engine.links()
                        .stopsStream(opener.node().index(), other.node().index(), false)
                && !engine.links()
                        .stopsStream(other.node().index(), opener.node().index(), false);
    }

    private long latency(int leg, SimNode from, SimNode to) {
        return engine.links().cutsStream(from.index(), to.index(), leg == CONNECT)
                ? -1
                : engine.links().streamLatency(from.index(), to.index(), fate, leg);
    }

    /** A leg of the handshake: machines do this by themselves, even while the process is paused. */
    private final class Leg extends Occurrence {
        private final int leg;
        private final SimNode source;
        private final SimNode destination;

        Leg(long time, int leg, SimNode source, SimNode destination) {
            super(time, destination.index(), source.index(), source.nextSequence());
            this.leg = leg;
            this.source = source;
            this.destination = destination;
        }

        @Override
        public void arrive() {
            if (answered || opener.node().process() != opener) {
                return;
            }
            if (leg == ACCEPT) {
                connected = true;
                long latency = carried(REQUEST, destination, source, request);
                if (latency >= 0) {
                    engine.add(new Request(engine.now() + latency, source, destination));
                }
                return;
            }
            if (!destination.address().equals(targetAddress) || destination.isOff()) {
                return;
            }
            acceptor = destination.process();
            if (acceptor == null) {
                answer(destination, null, engine.tcp().nobodyListens());
            } else {
                step(ACCEPT, destination, source);
            }
        }
    }

    /** The request reaches the acceptor. */
    private final class Request extends Input {
        Request(long time, SimNode to, SimNode from) {
            super(time, to, from.index(), from.nextSequence(), Stream.this.kind, Stream.this.digest);
        }

        @Override
        public void arrive() {
            if (node.process() == acceptor) {
                engine.input(this);
            } else if (!answered && !node.isOff()) {
                answer(node, null, StreamFailure.CLOSED);
            }
        }

        @Override
        boolean stale() {
            return answered || node.process() != acceptor;
        }

        @Override
        void deliver(SimProcess to, long localNow) {
            if (engine.links().keysDiffer(node.index(), opener().index())) {
                answer(node, new StreamMessage.Refusal("no installed keys could decrypt the message"), null);
                engine.refusedKey(node, opener());
                return;
            }
            engine.took(node, request);
            number = to.accept(reply -> reply(engine.carry(node, opener(), reply)));
            if (request.holds()) {
                held = true;
                to.hold(number, Stream.this);
            }
            to.core().onStreamRequest(number, request, localNow, to);
            if (request.holds()) {
                to.abandon(number);
            } else if (!request.expectsReply()) {
                answer(node, null, null);
            }
        }

        @Override
        Object content() {
            return request;
        }
    }

    /** The acceptor of a held stream hears that it has ended. */
    private final class Break extends Input {
        private final SimProcess side;

        Break(long time, SimProcess side) {
            super(
                    time,
                    side.node(),
                    opener.node().index(),
                    opener.node().nextSequence(),
                    Digest.STREAM_FAILURE,
                    BROKEN);
            this.side = side;
        }

        @Override
        public void arrive() {
            engine.input(this);
        }

        @Override
        boolean stale() {
            return !held || node.process() != side;
        }

        @Override
        void deliver(SimProcess to, long localNow) {
            held = false;
            to.release(number);
            to.core().onStreamBroken(number, localNow, to);
        }

        @Override
        Object content() {
            return "broken " + request;
        }
    }

    /** The opener learns how it went. The first answer counts, all later ones are stale. */
    private final class Answer extends Input {
        private final @Nullable StreamMessage reply;
        private final @Nullable StreamFailure failure;

        Answer(long time, int from, long sequence, @Nullable StreamMessage reply, @Nullable StreamFailure failure) {
            super(
                    time,
                    opener.node(),
                    from,
                    sequence,
                    reply == null ? Digest.STREAM_FAILURE : engine.look(reply).kind(),
                    reply != null ? engine.look(reply).hash() : failure == null ? -1 : failure.ordinal());
            this.reply = reply;
            this.failure = failure;
        }

        @Override
        public void arrive() {
            if (failure == StreamFailure.TIMEOUT && !answered && flows()) {
                prolonged = true;
                limit();
            } else if (reply == null || !prolonged || intact()) {
                engine.input(this);
            }
        }

        @Override
        boolean stale() {
            boolean inTime = failure == StreamFailure.TIMEOUT && connected && request.holds();
            return answered || inTime || node.process() != opener;
        }

        @Override
        void deliver(SimProcess to, long localNow) {
            answered = true;
            to.release(id);
            SimProcess other = acceptor;
            if (reply != null) {
                engine.took(node, reply);
                to.reply = new Timeline.Reply(reply, other == to);
                to.core().onStreamReply(id, reply, localNow, to);
                to.reply = null;
                return;
            }
            if (other != null) {
                other.abandon(number);
            }
            if (request.holds() && failure == StreamFailure.CLOSED) {
                to.core().onStreamBroken(id, localNow, to);
            } else if (failure == null) {
                to.core().onStreamSent(id, localNow, to);
            } else {
                StreamFailure told = engine.tcp().enabled() && request instanceof StreamMessage.StreamPing
                        ? engine.tcp().peers(to).weigh(id, address, failure)
                        : failure;
                String detail = failure == StreamFailure.TIMEOUT && connected ? Timeline.UNANSWERED : "";
                to.core().onStreamFailed(id, told, detail, localNow, to);
            }
        }

        @Override
        Object content() {
            return reply != null ? reply : failure == null ? "sent" : failure;
        }
    }
}
