package dev.hearsay.net.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.Errors;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.concurrent.ThreadFactory;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Netty's native transport for Linux. */
final class EpollTransport implements Transport {
    // From linux/in.h.
    private static final int IPPROTO_IP = 0;
    private static final int IP_MTU_DISCOVER = 10;
    private static final int IP_PMTUDISC_DONT = 0;

    // From asm-generic/errno.h.
    private static final int ETIMEDOUT = 110;

    /** In the language of the process. */
    private final String connectionRefused =
            reason(Errors.newIOException("connect", Errors.ERROR_ECONNREFUSED_NEGATIVE));

    private final String connectionTimedOut = reason(Errors.newIOException("connect", -ETIMEDOUT));

    static boolean available() {
        return Epoll.isAvailable();
    }

    @Override
    @SuppressWarnings("deprecation") // Netty 4.1 lacks the replacement.
    public EventLoopGroup loops(int count, ThreadFactory threads) {
        return new EpollEventLoopGroup(count, threads);
    }

    @Override
    public Class<EpollSocketChannel> streamType() {
        return EpollSocketChannel.class;
    }

    @Override
    public Class<EpollDatagramChannel> datagramType() {
        return EpollDatagramChannel.class;
    }

    @Override
    public BoundSocket<PacketSocket> bindUdp(InetSocketAddress address) throws IOException {
        return open(Socket::newSocketDgram, EpollPacketSocket::new, socket -> {
            socket.setReceiveBufferSize(SOCKET_BUFFER);
            socket.setSendBufferSize(SOCKET_BUFFER);
            socket.setIntOpt(IPPROTO_IP, IP_MTU_DISCOVER, IP_PMTUDISC_DONT);
            socket.bind(address);
        });
    }

    @Override
    public BoundSocket<Channel> bindTcp(InetSocketAddress address) throws IOException {
        return open(Socket::newSocketStream, EpollServerSocketChannel::new, socket -> {
            // As the JDK does: connections of the last process must not block a restart.
            socket.setReuseAddress(true);
            socket.bind(address);
            socket.listen(BACKLOG);
        });
    }

    /** Netty throws the same exception for local causes, such as a lack of ports. */
    @Override
    public boolean refused(ConnectException failure) {
        return String.valueOf(failure.getMessage()).contains(connectionRefused);
    }

    @Override
    public boolean timedOut(ConnectException failure, long waitedNanos) {
        return String.valueOf(failure.getMessage()).contains(connectionTimedOut);
    }

    private interface Setup {
        void apply(Socket socket) throws IOException;
    }

    private static <C> BoundSocket<C> open(Supplier<Socket> make, IntFunction<C> channel, Setup setup)
            throws IOException {
        Socket socket = null;
        try {
            socket = make.get();
            setup.apply(socket);
            int descriptor = socket.intValue();
            return new BoundSocket<>(
                    socket.localAddress().getPort(), () -> channel.apply(descriptor), () -> false, socket::close);
        } catch (IOException | ChannelException e) {
            if (socket == null) {
                throw new IOException(reason(e), e);
            }
            socket.close();
            // As the JDK does, so that callers need not read the message, which the system translates.
            BindException failure = new BindException(reason(e));
            failure.initCause(e);
            throw failure;
        }
    }

    /** Returns the system's own words, from "bind(..) failed: Address already in use". */
    private static String reason(Exception failure) {
        return String.valueOf(failure.getMessage()).replaceFirst(".*: ", "");
    }

    @Override
    public void keepAlive(Channel channel, int idleSeconds) {
        channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
        channel.config().setOption(EpollChannelOption.TCP_KEEPIDLE, idleSeconds);
        channel.config().setOption(EpollChannelOption.TCP_KEEPINTVL, KEEP_ALIVE_INTERVAL_SECONDS);
    }
}
