package dev.hearsay.agent.http.server;

import dev.hearsay.agent.VitalThreads;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.PreferHeapByteBufAllocator;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.concurrent.TimeUnit;

/** Accepts connections at one address. Each listener has its own event loop, so no client can delay the node or another interface. */
public final class HttpListener implements AutoCloseable {
    /** A guess, far above the milliseconds that an event loop needs to end. */
    private static final int CLOSE_SECONDS = 2;

    private final ServerSocketChannel socket;
    private final InetSocketAddress address;
    private final EventLoopGroup group;
    private volatile boolean closed;

    /** Takes over a bound socket. Clients wait in the kernel's queue until {@link #accept}. */
    public HttpListener(ServerSocketChannel socket, String threadName) {
        this.socket = socket;
        this.address = (InetSocketAddress) socket.socket().getLocalSocketAddress();
        this.group = new MultiThreadIoEventLoopGroup(
                1, VitalThreads.named(threadName, () -> closed), NioIoHandler.newFactory());
    }

    /** Binds an address. Port 0 takes a free one. */
    public static ServerSocketChannel bind(InetSocketAddress at, int backlog) throws IOException {
        ServerSocketChannel socket = ServerSocketChannel.open();
        try {
            return socket.bind(at, backlog);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Starts to hand connections to the initializer. */
    public void accept(ChannelInitializer<Channel> connections) {
        new ServerBootstrap()
                .group(group)
                .channelFactory(() -> new NioServerSocketChannel(socket))
                // One at a time, so that a limit on connections can stop accepting.
                .option(ChannelOption.RECVBUF_ALLOCATOR, new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(1))
                // With a pool of direct buffers, each connection would copy an answer that many share.
                .childOption(ChannelOption.ALLOCATOR, new PreferHeapByteBufAllocator(UnpooledByteBufAllocator.DEFAULT))
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(connections)
                .register()
                .syncUninterruptibly();
    }

    public InetSocketAddress address() {
        return address;
    }

    /** Returns the event loop of all connections. */
    public EventLoop loop() {
        return group.next();
    }

    /** Stops listening and closes every connection. */
    @Override
    public void close() {
        closed = true;
        group.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
