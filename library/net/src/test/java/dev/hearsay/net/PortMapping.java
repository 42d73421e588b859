package dev.hearsay.net;

import dev.hearsay.core.Address;
import dev.hearsay.net.transport.BoundSocket;
import dev.hearsay.net.transport.PacketSocket;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;

/** A port of loopback that passes packets and streams on to another, as a router or a container host does. */
final class PortMapping implements AutoCloseable {

    private final ServerSocket tcp;
    private final EventLoop loop;
    private final PacketSocket udp;
    private final List<Socket> open = new CopyOnWriteArrayList<>();
    private final AtomicInteger streams = new AtomicInteger();
    private final AtomicIntegerArray packets = new AtomicIntegerArray(256);
    private final AtomicLong streamBytes = new AtomicLong();
    private final Queue<Integer> diversions = new ConcurrentLinkedQueue<>();
    private volatile int target;
    private volatile int lostStreams;
    private volatile String ignored = "";

    /** Packets pass on the loop of the nodes. A thread of their own could be held up alone, which would look like loss. */
    PortMapping(EventLoop loop) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        tcp = new ServerSocket(Ports.free(), 50, loopback);
        this.loop = loop;
        BoundSocket<PacketSocket> bound =
                HearsayRuntime.TRANSPORT.bindUdp(new InetSocketAddress(loopback, tcp.getLocalPort()));
        udp = loop.submit(() -> bound.channel().get()).syncUninterruptibly().getNow();
        loop.submit(() -> udp.start(loop, new PassPackets()).isDone()).syncUninterruptibly();
    }

    /** The port that others see. */
    int port() {
        return tcp.getLocalPort();
    }

    /** Begins to pass on to that port. */
    void to(int port) {
        target = port;
        start(this::passStreams);
    }

    /** Passes the next streams on to these ports, one each, as a load balancer does. */
    void divert(Integer... ports) {
        diversions.addAll(List.of(ports));
    }

    /** Makes the streams so far lose their data without telling either end. New streams work. */
    void stallStreams() {
        lostStreams = streams.get();
    }

    /** Leaves the next streams from that IP address unanswered; empty for none. */
    void ignore(String source) {
        ignored = source;
    }

    /** Streams that came through. */
    int streams() {
        return streams.get();
    }

    /** Bytes of streams that came through, in both directions. */
    long streamBytes() {
        return streamBytes.get();
    }

    /** Packets of that message kind, without any layer around, that came through. */
    int packets(int kind) {
        return packets.get(kind);
    }

    private final class PassPackets implements PacketSocket.Listener {
        @Override
        public void onPacket(byte[] packet, int length, InetSocketAddress from) {
            if (target != 0) {
                packets.incrementAndGet(packet[0] & 0xFF);
                udp.write(Arrays.copyOf(packet, length), Address.ipv4(127, 0, 0, 1, target));
            }
        }

        @Override
        public void onBatchEnd() {
            udp.flush();
        }

        @Override
        public void onSendFailed(Address to, Throwable cause) {}

        @Override
        public void onReceiveFailed(Throwable cause) {}
    }

    private void passStreams() throws IOException {
        while (!tcp.isClosed()) {
            Socket outside = tcp.accept();
            if (outside.getInetAddress().getHostAddress().equals(ignored)) {
                open.add(outside);
                continue;
            }
            Socket inside =
                    new Socket(InetAddress.getLoopbackAddress(), Objects.requireNonNullElse(diversions.poll(), target));
            open.addAll(List.of(outside, inside));
            int number = streams.incrementAndGet();
            start(() -> copy(outside, inside, number));
            start(() -> copy(inside, outside, number));
        }
    }

    private void copy(Socket from, Socket to, int number) throws IOException {
        InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream();
        byte[] buffer = new byte[8192];
        for (int length; (length = in.read(buffer)) >= 0; ) {
            streamBytes.addAndGet(length);
            if (number > lostStreams) {
                out.write(buffer, 0, length);
            }
        }
        to.shutdownOutput();
    }

    /** Work that a closed socket ends. */
    @FunctionalInterface
    private interface Passing {
        void run() throws IOException;
    }

    private static void start(Passing work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException closed) {
                Thread.currentThread()
                        .interrupt(); // The mapping is closed, or one of its streams: nothing more to pass on.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        breakDown();
    }

    /** Passes nothing on any more. */
    void breakDown() throws IOException {
        tcp.close();
        loop.submit(() -> udp.close().isDone()).syncUninterruptibly();
        for (Socket socket : open) {
            socket.close();
        }
    }
}
