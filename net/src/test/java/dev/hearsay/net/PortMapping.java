package dev.hearsay.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;

/** A port of loopback that passes packets and streams on to another, as a router or a container host does. */
final class PortMapping implements AutoCloseable {

    private final ServerSocket tcp;
    private final Channel udp;
    private final List<Socket> open = new CopyOnWriteArrayList<>();
    private final AtomicInteger streams = new AtomicInteger();
    private final AtomicIntegerArray packets = new AtomicIntegerArray(256);
    private volatile int target;

    /** Packets pass on the loop of the nodes. A thread of their own could be held up alone, which would look like loss. */
    PortMapping(EventLoop loop) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        tcp = new ServerSocket(Ports.free(), 50, loopback);
        udp = HearsayRuntime.TRANSPORT
                .bindUdp(new InetSocketAddress(loopback, tcp.getLocalPort()))
                .channel()
                .get();
        loop.register(udp).syncUninterruptibly();
    }

    /** The port that others see. */
    int port() {
        return tcp.getLocalPort();
    }

    /** Begins to pass on to that port. */
    void to(int port) {
        target = port;
        start(this::passStreams);
        udp.pipeline().addLast(new PassPackets());
    }

    /** Streams that came through. */
    int streams() {
        return streams.get();
    }

    /** Packets of that message kind, without any layer around, that came through. */
    int packets(int kind) {
        return packets.get(kind);
    }

    private final class PassPackets extends SimpleChannelInboundHandler<DatagramPacket> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
            packets.incrementAndGet(packet.content().getUnsignedByte(0));
            InetSocketAddress to = new InetSocketAddress(InetAddress.getLoopbackAddress(), target);
            var unused =
                    context.writeAndFlush(new DatagramPacket(packet.content().retain(), to));
        }
    }

    private void passStreams() throws IOException {
        while (!tcp.isClosed()) {
            Socket outside = tcp.accept();
            Socket inside = new Socket(InetAddress.getLoopbackAddress(), target);
            open.addAll(List.of(outside, inside));
            streams.incrementAndGet();
            start(() -> copy(outside, inside));
            start(() -> copy(inside, outside));
        }
    }

    private static void copy(Socket from, Socket to) throws IOException {
        InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream();
        in.transferTo(out);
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
        udp.close().syncUninterruptibly();
        for (Socket socket : open) {
            socket.close();
        }
    }
}
