package dev.hearsay.net.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.util.concurrent.ThreadFactory;
import jdk.net.ExtendedSocketOptions;

/** The JDK's sockets. They work everywhere, with one system call for each datagram. */
final class NioTransport implements Transport {
    /** {@code jdk.net.ExtendedSocketOptions.IP_DONTFRAGMENT}, which Java has from 19 on. */
    private static final String DONT_FRAGMENT = "IP_DONTFRAGMENT";

    @Override
    @SuppressWarnings("deprecation") // Netty 4.1 lacks the replacement.
    public EventLoopGroup loops(int count, ThreadFactory threads) {
        return new NioEventLoopGroup(count, threads);
    }

    @Override
    public Class<NioSocketChannel> streamType() {
        return NioSocketChannel.class;
    }

    @Override
    public Class<NioDatagramChannel> datagramType() {
        return NioDatagramChannel.class;
    }

    @Override
    public BoundSocket<PacketSocket> bindUdp(InetSocketAddress address) throws IOException {
        DatagramChannel socket = DatagramChannel.open();
        try {
            socket.setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER);
            socket.setOption(StandardSocketOptions.SO_SNDBUF, SOCKET_BUFFER);
            allowFragments(socket);
            int port = socket.bind(address).socket().getLocalPort();
            return new BoundSocket<>(port, () -> new NioPacketSocket(socket), socket::isRegistered, socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static void allowFragments(DatagramChannel socket) throws IOException {
        for (SocketOption<?> option : socket.supportedOptions()) {
            if (option.name().equals(DONT_FRAGMENT)) {
                @SuppressWarnings("unchecked") // Its type is documented.
                SocketOption<Boolean> dontFragment = (SocketOption<Boolean>) option;
                socket.setOption(dontFragment, false);
            }
        }
    }

    @Override
    public BoundSocket<Channel> bindTcp(InetSocketAddress address) throws IOException {
        ServerSocketChannel socket = ServerSocketChannel.open();
        try {
            int port = socket.bind(address, BACKLOG).socket().getLocalPort();
            return new BoundSocket<>(port, () -> new NioServerSocketChannel(socket), socket::isRegistered, socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** The JDK has other exceptions for other causes. */
    @Override
    public boolean refused(ConnectException failure) {
        return true;
    }

    @Override
    public void keepAlive(Channel channel, int idleSeconds) {
        channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
        // A trimmed runtime may lack the module. Netty skips options that the system lacks.
        if (ModuleLayer.boot().findModule("jdk.net").isPresent()) {
            channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), idleSeconds);
            channel.config()
                    .setOption(
                            NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), KEEP_ALIVE_INTERVAL_SECONDS);
        }
    }
}
