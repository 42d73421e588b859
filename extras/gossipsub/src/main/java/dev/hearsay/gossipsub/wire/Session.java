package dev.hearsay.gossipsub.wire;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.node.Host;
import dev.hearsay.gossipsub.node.Reply;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.router.Version;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The protocols on an open connection: GossipSub with one stream each way, identify, ping and the application's
 * requests. Events and replies come only from {@link Connection}'s methods and from {@link #resume}. Not thread-safe.
 */
public final class Session {
    private static final Logger LOG = LoggerFactory.getLogger(Session.class);

    private static final String PING = "/ipfs/ping/1.0.0";
    private static final int PING_BYTES = 32;
    /** The newest first. */
    private static final List<Version> VERSIONS = List.of(Version.V1_2, Version.V1_1, Version.V1_0);

    private static final List<String> GOSSIP =
            VERSIONS.stream().map(Version::protocol).toList();

    /** The protocols that every session answers by itself. */
    public static final List<String> OWN_PROTOCOLS = java.util.stream.Stream.concat(
                    GOSSIP.stream(), java.util.stream.Stream.of(Identify.PROTOCOL, Identify.PUSH_PROTOCOL, PING))
            .toList();

    private final LocalPeer local;
    private final PeerId peer;
    private final Multiaddr remote;
    private final Host.Events events;
    private final Muxer muxer;
    private final Requests requests;
    private final SendQueue queue;

    /** Our GossipSub stream. Null while the peer refuses one. */
    private @Nullable Stream gossipOut;

    private @Nullable Stream gossipIn;
    /** Whether the peer has accepted our stream. Until then its own stays unread. */
    private boolean gossiping;

    /** How often our stream has been opened again in the minute from {@link #minuteStart}. */
    private int reopenings;

    private long minuteStart;

    /** How many of the application's protocols the peer has been told of. */
    private int protocolsTold;

    private Identify identified = Identify.UNKNOWN;
    private int pushes;
    private int malformed;
    private @Nullable Call keepAlive;
    private boolean warned;
    /** Why the connection must end, which the next read or tick reports. */
    private @Nullable IOException broken;

    private boolean inputEnded;
    private boolean closed;

    Session(
            LocalPeer local,
            PeerId peer,
            Multiaddr remote,
            String muxerProtocol,
            boolean dialled,
            Runnable wantsWrite,
            Host.Events events) {
        this.local = local;
        this.peer = peer;
        this.remote = remote;
        this.events = events;
        Muxer.Listener listener = new Muxer.Listener() {
            @Override
            public void accepted(Stream stream) {
                accept(stream);
            }

            @Override
            public void refused() {
                dropped(DropReason.STREAM_LIMIT, "more than " + Bounds.MAX_INBOUND_STREAMS + " streams at once");
            }

            @Override
            public void wantsWrite() {
                wantsWrite.run();
            }
        };
        muxer = muxerProtocol.equals(Yamux.PROTOCOL) ? new Yamux(dialled, listener) : new Mplex(listener);
        requests = new Requests(this, local.maxMessageBytes());
        queue = new SendQueue(local.maxMessageBytes());
    }

    /** Queues subscriptions and control. Returns false if the queue is full, or the peer does not gossip. */
    public boolean send(Rpc control) {
        return gossiping && wakeIf(queue.offer(control));
    }

    /** Queues a message, as {@link #send(Rpc)} does. Its reply fails at the close, or comes from {@link #takeSent}. */
    public boolean send(MessageId id, Rpc.Message message, @Nullable Reply<Void> written) {
        return gossiping && wakeIf(queue.offer(id, message, written));
    }

    /** Removes a queued message. */
    public void cancel(String topic, MessageId id) {
        wakeIf(queue.cancel(topic, id));
    }

    /** Returns the replies of the messages that were cancelled, or that {@link Connection#output} has put out whole. */
    public List<Reply<Void>> takeSent() {
        return queue.takeSent();
    }

    /** Begins a request, which has no timeout. Returns null, without a reply, if too many wait already. */
    public @Nullable Call request(String protocol, Bytes body, Reply<Bytes> reply) {
        return requests.send(protocol, body, reply);
    }

    /** Begins a ping, which has no timeout. The reply is done when the peer has echoed it. */
    public Call ping(Reply<Bytes> reply) {
        Bytes sent = Bytes.adopt(local.randomBytes(PING_BYTES));
        Consumer<Bytes> check = echo -> {
            if (echo.equals(sent)) {
                reply.done(echo);
            } else {
                reply.failed("the peer answered a ping with other bytes");
            }
        };
        return call(PING, sent, PING_BYTES, check, reply::failed);
    }

    /** Reads the RPCs that came during a pause. */
    public void resume() {
        if (gossipIn != null && gossipIn.paused) {
            gossipIn.resume();
        }
    }

    /** Reads them despite the pause, because the socket has closed and they would be lost. */
    public void readRest() {
        inputEnded = true;
        resume();
    }

    /** Returns false while the driver must not read the socket. Only mplex gets there, as it has no windows. */
    public boolean wantsInput() {
        return muxer instanceof Yamux
                || gossipIn == null
                || !gossipIn.paused
                || gossipIn.in.size() < Bounds.STREAM_WINDOW_BYTES;
    }

    /** Returns whether everything that was queued or answered has been put out. */
    public boolean isDrained() {
        return queue.isEmpty() && muxer.isDrained();
    }

    /** Returns the bytes that the peer makes us hold: its unfinished RPCs and requests, and unsent answers. */
    public long heldBytes() {
        return muxer.heldBytes();
    }

    Muxer muxer() {
        return muxer;
    }

    /** Ends the peer's GossipSub stream, as others do after a frame that they cannot read: Go resets, and Rust closes. */
    void endInbound(boolean reset) {
        if (gossipIn != null && reset) {
            gossipIn.reset(new WireException("we reset the stream"));
        } else if (gossipIn != null) {
            gossipIn.handler = stream -> stream.in.clear();
            gossipIn.finish();
        }
    }

    void start() {
        protocolsTold = local.servedCount();
        call(Identify.PROTOCOL, Bytes.EMPTY, Bounds.MAX_IDENTIFY_BYTES, this::identified, this::notIdentified);
        openGossip();
    }

    void read(Buffer plaintext) throws IOException {
        muxer.read(plaintext);
        if (broken != null) {
            throw broken;
        }
    }

    void tick(long now) throws IOException {
        pushes = 0;
        malformed = 0;
        if (reopenings == 0 || now - minuteStart >= TimeUnit.MINUTES.toNanos(1)) {
            reopenings = 0;
            minuteStart = now;
        }
        if (protocolsTold != local.servedCount()) {
            protocolsTold = local.servedCount();
            Buffer push = new Buffer();
            local.identify().writeTo(push, local.id(), remote);
            call(Identify.PUSH_PROTOCOL, Bytes.adopt(push.take(push.size())), 0, nothing -> {}, cause -> {});
        }
        muxer.tick(now);
        if (broken != null) {
            throw broken;
        }
    }

    /** Makes the peer send something. A refusal will do. */
    void keepAlive() {
        if (keepAlive == null || keepAlive.isOver()) {
            keepAlive = call(PING, Bytes.adopt(local.randomBytes(PING_BYTES)), PING_BYTES, echo -> {}, cause -> {});
        }
    }

    void close(String cause) {
        closed = true;
        gossiping = false;
        requests.close(cause);
        muxer.close(new WireException(cause));
        queue.fail(cause);
    }

    boolean takesRpcs() {
        return gossiping && broken == null && (inputEnded || !local.isPaused());
    }

    void received(Rpc rpc) {
        events.received(peer, rpc);
    }

    void requested(String protocol, Bytes body, Reply<Bytes> answer) {
        events.requested(peer, protocol, body, answer);
    }

    /** Counts a drop. Only the connection's first oversized message is a warning, so a peer cannot flood the log. */
    void dropped(DropReason reason, String cause) {
        if (reason == DropReason.OVERSIZED && !warned) {
            warned = true;
            LOG.warn("Dropped input from {}: {}", peer, cause);
        } else {
            LOG.debug("Dropped input from {}: {}", peer, cause);
        }
        if (reason == DropReason.MALFORMED && ++malformed > Bounds.MAX_MALFORMED_PER_TICK) {
            broken = new WireException("the peer keeps sending malformed input: " + cause);
        }
        events.dropped(peer, reason);
    }

    /** Counts a drop, and returns the exception that resets the stream. */
    WireException refuse(DropReason reason, String cause) {
        dropped(reason, cause);
        return new WireException(cause);
    }

    static String describe(IOException e) {
        return String.valueOf(e.getMessage());
    }

    private boolean wakeIf(boolean changed) {
        if (changed && gossipOut != null) {
            gossipOut.wake();
        }
        return changed;
    }

    private Call call(String protocol, Bytes body, int maxAnswerBytes, Consumer<Bytes> done, Consumer<String> failed) {
        Call call = new Call(protocol, body, maxAnswerBytes, new Reply<>() {
            @Override
            public void done(@Nullable Bytes answer) {
                done.accept(requireNonNull(answer));
            }

            @Override
            public void failed(String cause) {
                failed.accept(cause);
            }
        });
        call.start(muxer);
        return call;
    }

    private void accept(Stream stream) {
        stream.handler = new Negotiator(
                Multistream.accepting(
                        protocol -> OWN_PROTOCOLS.contains(protocol) || local.serves(protocol), stream.out),
                protocol -> switch (protocol) {
                    case PING -> Session::echo;
                    case Identify.PROTOCOL -> this::answerIdentify;
                    case Identify.PUSH_PROTOCOL -> this::readPush;
                    default -> GOSSIP.contains(protocol) ? acceptGossip(stream) : requests.accept(stream, protocol);
                },
                cause -> {});
        stream.wake();
    }

    private static void echo(Stream stream) throws WireException {
        stream.in.moveTo(stream.out, stream.in.size());
        if (stream.out.size() > Bounds.MAX_UNSENT_REPLY_BYTES) {
            throw new WireException("the peer pings, and does not read");
        }
        if (stream.ended) {
            stream.finish();
        }
    }

    private void answerIdentify(Stream stream) {
        stream.in.clear();
        if (!stream.finishing) {
            local.identify().writeTo(stream.out, local.id(), remote);
            stream.finish();
        }
    }

    private void readPush(Stream stream) throws WireException {
        if (stream.in.size() > Bounds.MAX_IDENTIFY_BYTES) {
            throw refuse(DropReason.MALFORMED, "identify has more than " + Bounds.MAX_IDENTIFY_BYTES + " bytes");
        }
        if (stream.ended) {
            if (++pushes > Bounds.MAX_PUSHES_PER_TICK) {
                throw refuse(DropReason.STREAM_LIMIT, "too many identify pushes");
            }
            stream.finish();
            identified(Bytes.adopt(stream.in.take(stream.in.size())));
        }
    }

    private void identified(Bytes messages) {
        try {
            identified = identified.updatedBy(Buffer.wrap(messages.toArray()));
        } catch (IOException e) {
            dropped(DropReason.MALFORMED, describe(e));
        }
        reportIdentity();
    }

    private void notIdentified(String cause) {
        LOG.debug("{} did not identify itself: {}", peer, cause);
        reportIdentity();
    }

    private void reportIdentity() {
        if (!closed) {
            events.identified(
                    peer, identified.agent(), identified.protocols(), identified.addresses(), identified.record());
        }
    }

    /** A second stream replaces the first, as in Go. A peer that refused ours has started GossipSub since. */
    private Stream.Handler acceptGossip(Stream stream) {
        if (gossipIn != null) {
            gossipIn.reset(new WireException("the peer opened another GossipSub stream"));
        }
        gossipIn = stream;
        if (gossipOut == null && broken == null) {
            openGossip();
        }
        return new GossipReader(this, local.maxMessageBytes());
    }

    private void openGossip() {
        try {
            Stream stream = muxer.open();
            gossipOut = stream;
            stream.handler = new Negotiator(
                    Multistream.proposing(GOSSIP, stream.out),
                    protocol -> gossip(stream, protocol),
                    this::gossipFailed);
            stream.wake();
        } catch (WireException e) {
            broken = e;
        }
    }

    private Stream.Handler gossip(Stream stream, String protocol) {
        stream.mayIdle = true;
        if (gossiping) {
            events.reopened(peer);
            stream.wake();
        } else {
            gossiping = true;
            events.gossips(peer, VERSIONS.get(GOSSIP.indexOf(protocol)));
            resume();
        }
        return new Stream.Handler() {
            @Override
            public void readable(Stream unused) throws WireException {
                stream.in.clear();
                if (stream.ended) {
                    throw new WireException("the peer closed the stream");
                }
            }

            @Override
            public void writable(Stream unused) {
                queue.fill(stream.out);
            }

            @Override
            public void drained() {
                queue.drained();
            }

            @Override
            public void closed(@Nullable IOException cause) {
                boolean byPeer = stream.ended || cause instanceof Muxer.Reset;
                if (byPeer && !closed && ++reopenings <= Bounds.MAX_REOPENINGS) {
                    openGossip();
                    queue.failLeaving("the peer ended our GossipSub stream");
                } else if (cause != null) {
                    gossipFailed(cause);
                }
            }
        };
    }

    /** A peer that never had GossipSub stays, for requests. After any other failure only a new connection helps. */
    private void gossipFailed(IOException cause) {
        boolean unsupported = !gossiping && cause instanceof Multistream.Refused;
        gossipOut = null;
        gossiping = false;
        if (!unsupported) {
            broken = new WireException("our GossipSub stream ended: " + describe(cause));
        } else if (gossipIn != null) {
            gossipIn.reset(cause);
            gossipIn = null;
        }
    }
}
