package dev.hearsay.sim.cluster;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Address;
import dev.hearsay.core.StreamFailure;
import dev.hearsay.node.link.Connection;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.TcpModel;
import dev.hearsay.sim.Timeline;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One end of a link's connection in virtual time. A peer that is paused or cut off fills its window. */
final class VirtualConnection implements Connection {
    private static final int WINDOW_BYTES = 1 << 20;

    /** What the codec puts around a chunk that travels alone, without encryption. */
    private static final int FRAMING_BYTES = 8;

    /** As Linux's {@code tcp_retries2}. */
    private static final int MAX_RETRIES = 15;

    private static final int MAX_DOUBLINGS = 9;

    /** How often the receiver of a slow chunk hears that a part of it has arrived. */
    private static final long TRICKLE_NANOS = 1_000_000_000;

    private final VirtualProcess process;
    private final TcpModel tcp;
    private final SimNode remote;
    private final Address remoteAddress;
    private final Deque<Data> unsent = new ArrayDeque<>();
    private final Deque<Data> travelling = new ArrayDeque<>();
    private final Deque<Consumer<Listener>> unread = new ArrayDeque<>();
    private @Nullable VirtualConnection peer;
    private @Nullable Listener listener;
    private long unacknowledged;
    private long lastArrival;
    private boolean aborted;
    private final int dropsBefore;

    /** Sees each chunk as it is written, and must leave it unchanged. */
    interface Tap {
        void written(SimNode from, SimNode to, ByteBuffer chunk);
    }

    private record Data(int bytes, Runnable onArrival) {}

    private VirtualConnection(VirtualProcess process, SimNode remote) {
        this.process = process;
        this.tcp = process.clusters().tcp();
        this.remote = remote;
        this.remoteAddress = remote.address();
        this.dropsBefore = drops();
    }

    /** Returns whether a firewall has forgotten the connection, or the other machine has been replaced. */
    private boolean isSevered() {
        return drops() != dropsBefore || !remote.address().equals(remoteAddress);
    }

    private int drops() {
        return process.machine().connectionDrops + process.clusters().machine(remote.index()).connectionDrops;
    }

    static Connection dial(VirtualProcess process, Address to, Listener listener) {
        SimNode target = process.clusters().tcp().at(to);
        VirtualConnection near = new VirtualConnection(process, target == null ? process.node() : target);
        near.listener = listener;
        Runnable noRoute = () -> near.end("no route to " + to);
        if (target != null && near.tcp.lacksRoute(process.node(), target)) {
            process.later(0, noRoute);
        } else if (target != null && near.tcp.isRejected(process.node(), target)) {
            process.later(near.tcp.latency(process.node(), target), near::refuse);
        } else {
            if (target != null && near.tcp.acceptsWhilePaused(process.node(), target)) {
                process.later(0, () -> near.tell(Listener::onAccepted));
            }
            near.send(FRAMING_BYTES, target == null ? noRoute : near::onDialArrived);
        }
        return near;
    }

    private void onDialArrived() {
        VirtualCluster acceptor = process.clusters().at(remote);
        VirtualConnection far = new VirtualConnection(acceptor.process(), process.node());
        peer = far;
        far.peer = this;
        if (remote.isUp()) {
            far.listener = acceptor.accept(far);
            far.send(FRAMING_BYTES, () -> tell(Listener::onWritable));
        } else {
            far.send(FRAMING_BYTES, this::refuse);
        }
    }

    private void refuse() {
        if (tcp.isOnlyTransport()) {
            end("connection refused");
        } else {
            tell(last -> {
                listener = null;
                last.onRefused("connection refused");
            });
        }
    }

    @Override
    public boolean writable() {
        return unacknowledged < WINDOW_BYTES;
    }

    @Override
    public void write(byte[] prefix, byte[] body, int offset, int length) {
        ByteBuffer chunk = Connection.chunk(prefix, body, offset, length);
        process.clusters().tap.written(process.node(), remote, chunk);
        BooleanSupplier lost = tcp.lossWithSender(process.node(), remote, chunk.remaining());
        send(FRAMING_BYTES + chunk.remaining(), () -> {
            if (!lost.getAsBoolean()) {
                requireNonNull(peer).receive(chunk);
            }
        });
    }

    private void receive(ByteBuffer chunk) {
        if (listener == null) {
            // A reset, in case the first notice was lost in a partition.
            sendEnd();
        } else {
            tell(reader -> reader.onChunk(chunk));
        }
    }

    @Override
    public void close() {
        if (listener != null) {
            listener = null;
            sendEnd();
        }
    }

    @Override
    public void abort() {
        if (listener != null) {
            listener = null;
            aborted = true;
            unsent.clear();
            sendEnd();
        }
    }

    private void sendEnd() {
        send(FRAMING_BYTES, () -> {
            if (peer != null) {
                peer.end("the connection was closed");
            }
        });
    }

    private void end(String reason) {
        tell(last -> {
            listener = null;
            last.onClosed(reason);
        });
    }

    private void tell(Consumer<Listener> news) {
        if (listener != null && process.alive()) {
            unread.add(news);
            process.timeline().charge(process.node(), this::read);
        }
    }

    private void read() {
        Consumer<Listener> news = unread.remove();
        if (listener != null && process.alive()) {
            Listener reader = listener;
            process.onLoop(() -> news.accept(reader));
        }
    }

    private void send(int bytes, Runnable onArrival) {
        unacknowledged += bytes;
        unsent.add(new Data(bytes, onArrival));
        if (unsent.size() == 1) {
            transmit(0);
        }
    }

    private void transmit(int earlierRetries) {
        if (process.node().isOff()) {
            unsent.clear();
            return;
        }
        StreamFailure byProxy = tcp.proxyFailure(process.node(), remote);
        if (byProxy != null) {
            breakAtProxy(byProxy);
            return;
        }
        Timeline timeline = process.timeline();
        for (int retries = earlierRetries; !unsent.isEmpty(); retries = 0) {
            long delay = isSevered()
                    ? -1
                    : tcp.send(process.node(), remote, unsent.element().bytes(), peer == null);
            if (delay < 0) {
                retry(retries);
                return;
            }
            Data data = unsent.remove();
            travelling.add(data);
            lastArrival = Math.max(lastArrival, timeline.now() + delay);
            long untilArrival = lastArrival - timeline.now();
            long transfer = Math.min(untilArrival, tcp.transferNanos(process.node(), remote, data.bytes()));
            for (long ahead = TRICKLE_NANOS; ahead < transfer; ahead += TRICKLE_NANOS) {
                timeline.schedule(remote, untilArrival - ahead, this::trickle);
            }
            timeline.schedule(remote, untilArrival, this::arrive);
        }
    }

    private void trickle() {
        if (peer != null && process.alive() && !isSevered()) {
            peer.tell(Listener::onBytes);
        }
    }

    /** What is unsent stays in the queue, so that nothing follows it. */
    private void breakAtProxy(StreamFailure failure) {
        long delay = tcp.latency(process.node(), remote);
        VirtualConnection other = peer;
        process.later(
                delay,
                other == null && failure == StreamFailure.REFUSED
                        ? this::refuse
                        : () -> end("the connection was closed"));
        if (other != null) {
            other.process.later(delay, () -> other.end("the connection was closed"));
        }
    }

    private void retry(int retries) {
        if (aborted) {
            // A reset is sent once.
            unsent.clear();
        } else if (retries < MAX_RETRIES) {
            process.timeline()
                    .schedule(
                            process.node(),
                            TcpModel.RETRANSMIT_NANOS << Math.min(retries, MAX_DOUBLINGS),
                            () -> transmit(retries + 1));
        } else {
            unsent.clear();
            end("the connection timed out");
        }
    }

    private void arrive() {
        Data data = travelling.remove();
        if (isSevered()) {
            // On a slow link, it may have waited for seconds.
            return;
        }
        int bytes = data.bytes();
        data.onArrival().run();
        process.later(tcp.latency(remote, process.node()), () -> {
            boolean full = !writable();
            unacknowledged -= bytes;
            if (full && writable()) {
                tell(Listener::onWritable);
            }
        });
    }
}
