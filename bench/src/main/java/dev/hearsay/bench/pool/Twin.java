package dev.hearsay.bench.pool;

import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.Message;
import dev.hearsay.core.Node;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.StreamFailure;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.Timer;
import dev.hearsay.wire.DropCounters;
import dev.hearsay.wire.PacketCodec;
import dev.hearsay.wire.WireException;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.concurrent.Promise;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Drives the one node that acts for all played members. What the agent sends to a member reaches this node as if that member
 * had sent it, and the other way round. Members choose their partners at random, so on average each receives what one
 * sends: the agent gets the probes, gossip, guards and exchanges of a real pool. Runs on the loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A write that fails is a loss, which the protocol handles.
final class Twin implements Outbox, StandIn.Receiver {
    private final Node node;
    private final EventLoop loop;
    private final Address agent;
    private final PacketCodec packets = new PacketCodec(new DropCounters());
    private final Map<Address, StandIn> members = new ConcurrentHashMap<>();
    private final Map<Long, Channel> streams = new HashMap<>();

    /** Timers wait for this: without the agent, nobody would answer a probe. */
    private final Promise<Boolean> joined;

    private long lastAccepted = Node.ACCEPTED_STREAMS;

    Twin(Node node, EventLoop loop, Address agent) {
        this.node = node;
        this.loop = loop;
        this.agent = agent;
        joined = loop.newPromise();
    }

    /** Acts for that member too. Any thread. */
    void play(StandIn member) {
        members.put(member.claim().address(), member);
    }

    /** Hands a stream to the member it was opened to. A stream to any other address of this machine is closed unread. */
    void accept(SocketChannel stream) {
        InetSocketAddress at = stream.localAddress();
        StandIn member = members.get(Address.of(at.getAddress().getAddress(), at.getPort()));
        if (member == null) {
            stream.close();
        } else {
            member.accept(stream);
        }
    }

    @Override
    public void onPacket(Address at, byte[] packet) throws WireException {
        Message message = packets.decode(packet, 0, packet.length);
        if (at.equals(node.self().address())) {
            node.onMessage(agent, message, packet.length, System.nanoTime(), this);
        } else {
            node.onMessage(at, member(at).reflect(message, node.self().name()), packet.length, System.nanoTime(), this);
        }
    }

    @Override
    public void onRequest(Address at, Channel stream, StreamMessage request) {
        long number = ++lastAccepted;
        keep(number, stream, () -> node.onStreamBroken(number, System.nanoTime(), this));
        StreamMessage heard = at.equals(node.self().address())
                ? request
                : member(at).reflect(request, node.self().name());
        node.onStreamRequest(number, heard, System.nanoTime(), this);
        joined.trySuccess(true);
    }

    @Override
    public void send(Address to, Message message) {
        StandIn member = member(to);
        member.send(agent, packets.encode(member.reflect(message, MeasuredAgent.NAME)));
    }

    @Override
    public void open(long number, Address to, StreamMessage request) {
        StandIn member = member(to);
        Channel stream = member.open(agent, member.reflect(request, MeasuredAgent.NAME), reply -> {
            close(number);
            node.onStreamReply(number, reply, System.nanoTime(), this);
        });
        keep(number, stream, () -> node.onStreamFailed(number, StreamFailure.CLOSED, "", System.nanoTime(), this));
    }

    @Override
    public void reply(long number, StreamMessage reply) {
        StandIn.write(Objects.requireNonNull(streams.remove(number)), reply).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void close(long number) {
        Channel stream = streams.remove(number);
        if (stream != null) {
            stream.close();
        }
    }

    @Override
    public void schedule(long delayNanos, Timer timer) {
        joined.addListener(done ->
                loop.schedule(() -> node.onTimer(timer, System.nanoTime(), this), delayNanos, TimeUnit.NANOSECONDS));
    }

    /** A played member that runs refutes a suspicion, which a busy machine can cause. */
    @Override
    public void emit(Event event) {
        if (event instanceof Event.MemberSuspected suspected
                && !suspected.member().address().equals(agent)) {
            StandIn member = member(suspected.member().address());
            if (member.runs()) {
                loop.execute(
                        () -> node.onMessage(member.claim().address(), member.refute(), 0, System.nanoTime(), this));
            }
        }
    }

    private void keep(long number, Channel stream, Runnable broken) {
        streams.put(number, stream);
        stream.closeFuture().addListener(closed -> {
            if (streams.remove(number) != null && !loop.isShuttingDown()) {
                loop.execute(broken);
            }
        });
    }

    /** To the agent itself, the node speaks under its own name. */
    private StandIn member(Address address) {
        return Objects.requireNonNull(
                members.get(address.equals(agent) ? node.self().address() : address));
    }
}
