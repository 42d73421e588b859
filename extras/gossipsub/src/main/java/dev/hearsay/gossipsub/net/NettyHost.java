package dev.hearsay.gossipsub.net;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.hearsay.api.internal.Verdict;
import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.node.Host;
import dev.hearsay.gossipsub.node.HostSettings;
import dev.hearsay.gossipsub.node.Reply;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.wire.Call;
import dev.hearsay.gossipsub.wire.LocalPeer;
import dev.hearsay.gossipsub.wire.Session;
import dev.hearsay.node.text.Durations;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Promise;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link Host} over TCP. Its loop is one thread. All its threads are daemons, as those of a cluster are. */
@SuppressWarnings("FutureReturnValueIgnored") // Timers report nothing, and their tasks are guarded.
public final class NettyHost implements Host {
    private static final Logger LOG = LoggerFactory.getLogger(NettyHost.class);

    private static final long PING_TIMEOUT_NANOS = SECONDS.toNanos(10);

    /**
     * What all peers together can make us hold: at most a quarter of the heap, but 16 of the largest messages. Beyond it,
     * the peer that holds most is disconnected.
     */
    private static final long MAX_HELD_BYTES = 256 << 20;

    private final HostSettings settings;
    private final long maxHeldBytes;
    private final Sockets sockets;
    private final List<Multiaddr> addresses;
    private final EventLoop loop;
    private final ExecutorService workers =
            Executors.newCachedThreadPool(new DefaultThreadFactory("hearsay-peer-worker", true));
    private final SecureRandom random = new SecureRandom();
    private final LocalPeer local;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile @Nullable Channels started;

    @SuppressWarnings("deprecation") // Netty 4.1 lacks the replacement.
    private NettyHost(HostSettings settings, long maxHeldBytes, Sockets sockets) {
        this.maxHeldBytes = maxHeldBytes;
        this.settings = settings;
        this.sockets = sockets;
        addresses = (settings.announce().isEmpty() ? sockets.addresses() : settings.announce())
                .stream().map(Multiaddr::withoutPeerId).toList();
        local = new LocalPeer(settings, addresses, epochNanos(), random::nextLong);
        loop = new NioEventLoopGroup(1, new DefaultThreadFactory("hearsay-peer", true)).next();
    }

    /**
     * Binds the listening sockets.
     *
     * @throws dev.hearsay.gossipsub.PeerException if one cannot be bound
     */
    public static Host open(HostSettings settings) {
        long affordable = Math.min(MAX_HELD_BYTES, Runtime.getRuntime().maxMemory() / 4);
        return open(settings, Math.max(affordable, 16L * settings.maxMessageBytes()));
    }

    static NettyHost open(HostSettings settings, long maxHeldBytes) {
        Sockets sockets = Sockets.bind(settings.listen());
        try {
            return new NettyHost(settings, maxHeldBytes, sockets);
        } catch (RuntimeException e) {
            sockets.close();
            throw e;
        }
    }

    @Override
    public void start(Events events) {
        Channels channels = new Channels(loop, settings, maxHeldBytes, local, events);
        started = channels;
        for (ServerSocketChannel socket : sockets.channels()) {
            Channel server = new NioServerSocketChannel(socket);
            server.pipeline().addLast(new Acceptor(channels));
            loop.register(server);
        }
        loop.scheduleWithFixedDelay(guarded(() -> channels.all().forEach(c -> c.tick(now()))), 1, 1, SECONDS);
    }

    @Override
    public List<Multiaddr> addresses() {
        return addresses;
    }

    @Override
    public void execute(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException ignored) {
            // The host is closed.
        }
    }

    @Override
    public boolean inLoop() {
        return loop.inEventLoop();
    }

    @Override
    public Executor workers() {
        return workers;
    }

    @Override
    public <T> CompletableFuture<T> future() {
        return new CompletableFuture<>();
    }

    @Override
    public long now() {
        return System.nanoTime();
    }

    @Override
    public long epochNanos() {
        return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
    }

    @Override
    public long randomSeed() {
        return random.nextLong();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        loop.schedule(guarded(task), delayNanos, NANOSECONDS);
    }

    @Override
    public void dial(Multiaddr address, Reply<PeerId> reply) {
        new Dial(this, channels(), address, reply).start();
    }

    @Override
    public void resolve(Multiaddr name, Reply<List<Multiaddr>> reply) {
        lookUp(
                () -> Sockets.resolve(name).stream()
                        .map(ip -> Multiaddr.of(new InetSocketAddress(ip, name.port())))
                        .toList(),
                reply);
    }

    @Override
    public void lookUpText(String name, Reply<List<String>> reply) {
        lookUp(() -> TextRecords.lookUp(TextRecords.SYSTEM_SERVERS, name), reply);
    }

    private <T> void lookUp(Callable<T> blocking, Reply<T> reply) {
        workers.execute(() -> {
            try {
                T found = blocking.call();
                execute(() -> reply.done(found));
            } catch (Exception e) {
                execute(() -> reply.failed(
                        e instanceof NamingException ? String.valueOf(e.getMessage()) : Sockets.describe(e)));
            }
        });
    }

    @Override
    public void disconnect(PeerId peer, String reason) {
        PeerChannel channel = channels().get(peer);
        if (channel != null) {
            execute(() -> channel.finish(reason));
        }
    }

    @Override
    public boolean send(PeerId peer, Rpc rpc) {
        Session session = session(peer);
        return session != null && session.send(rpc);
    }

    @Override
    public boolean send(PeerId peer, MessageId id, Rpc.Message message, @Nullable Reply<Void> written) {
        Session session = session(peer);
        return session != null && session.send(id, message, written);
    }

    @Override
    public void cancel(PeerId peer, String topic, MessageId id) {
        Session session = session(peer);
        if (session != null) {
            session.cancel(topic, id);
        }
    }

    @Override
    public void serve(String protocol) {
        local.serve(protocol);
    }

    @Override
    public void request(PeerId peer, String protocol, Bytes body, long timeoutNanos, Reply<Bytes> reply) {
        call(peer, timeoutNanos, (session, timed) -> session.request(protocol, body, timed), answer -> answer, reply);
    }

    @Override
    public void ping(PeerId peer, Reply<Long> reply) {
        long start = now();
        call(peer, PING_TIMEOUT_NANOS, Session::ping, echo -> now() - start, reply);
    }

    @Override
    public void pauseReading(boolean paused) {
        local.pause(paused);
        if (!paused) {
            execute(this::resume);
        }
    }

    /** Begins with a random peer, or a flooding one could use up each pause's room before the others get any. */
    private void resume() {
        List<PeerChannel> all = channels().all();
        int first = ThreadLocalRandom.current().nextInt(all.size() + 1);
        for (int i = 0; i < all.size(); i++) {
            all.get((first + i) % all.size()).resume();
        }
    }

    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        Channels channels = started;
        if (channels != null) {
            Promise<?> drained = loop.newPromise();
            execute(() -> channels.close(() -> drained.trySuccess(null)));
            drained.awaitUninterruptibly(1, SECONDS);
        }
        // This closes the sockets that are left.
        loop.parent().shutdownGracefully(0, 0, SECONDS).awaitUninterruptibly(5, SECONDS);
        sockets.close();
        workers.shutdown();
    }

    private <T> void call(
            PeerId peer,
            long timeoutNanos,
            BiFunction<Session, Reply<Bytes>, @Nullable Call> begin,
            Function<Bytes, T> result,
            Reply<T> reply) {
        Session session = session(peer);
        TimedReply<T> timed = new TimedReply<>(result, reply);
        Call call = session == null ? null : begin.apply(session, timed);
        if (call == null) {
            execute(() -> reply.failed(
                    Verdict.NOT_NOW, session == null ? "not connected" : "too many requests wait for that peer"));
        } else {
            timed.timer = loop.schedule(
                    guarded(() -> call.fail("no answer within " + Durations.text(Duration.ofNanos(timeoutNanos)))),
                    timeoutNanos,
                    NANOSECONDS);
        }
    }

    Channels channels() {
        return requireNonNull(started, "the host has not been started");
    }

    private @Nullable Session session(PeerId peer) {
        PeerChannel channel = channels().get(peer);
        return channel == null ? null : channel.session();
    }

    /** Netty would keep a timer's exception in a future that nobody reads, and stop a periodic timer. */
    private static Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.error("A timer of the peer failed", e);
            }
        };
    }

    /** Cancels a call's timer, which would otherwise hold the request's bytes until the timeout. */
    private static final class TimedReply<T> implements Reply<Bytes> {
        private final Function<Bytes, T> result;
        private final Reply<T> reply;
        private Future<?> timer = new CompletableFuture<>();

        TimedReply(Function<Bytes, T> result, Reply<T> reply) {
            this.result = result;
            this.reply = reply;
        }

        @Override
        public void done(@Nullable Bytes answer) {
            timer.cancel(false);
            reply.done(result.apply(requireNonNull(answer)));
        }

        @Override
        public void failed(String cause) {
            timer.cancel(false);
            reply.failed(cause);
        }
    }

    private static final class Acceptor extends ChannelInboundHandlerAdapter {
        private final Channels channels;

        Acceptor(Channels channels) {
            this.channels = channels;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object accepted) {
            Channel socket = (Channel) accepted;
            channels.accept(socket, Multiaddr.of((InetSocketAddress) socket.remoteAddress()));
        }

        /** Without file descriptors, accepting would fail again at once. */
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            LOG.warn("Cannot accept connections for a second: {}", Sockets.describe(failure));
            context.channel().config().setAutoRead(false);
            context.executor().schedule(() -> context.channel().config().setAutoRead(true), 1, SECONDS);
        }
    }
}
