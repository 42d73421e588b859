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
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.util.concurrent.ThreadFactory;
import jdk.net.ExtendedSocketOptions;

/** The JDK's sockets. They work everywhere, with one system call for each datagram. */
final class NioTransport implements Transport {
    /** A trimmed runtime may lack the module. */
    private static final boolean HAS_EXTENDED_OPTIONS =
            ModuleLayer.boot().findModule("jdk.net").isPresent();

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
            if (HAS_EXTENDED_OPTIONS && socket.supportedOptions().contains(ExtendedSocketOptions.IP_DONTFRAGMENT)) {
                socket.setOption(ExtendedSocketOptions.IP_DONTFRAGMENT, false);
            }
            int port = socket.bind(address).socket().getLocalPort();
            return new BoundSocket<>(port, () -> new NioPacketSocket(socket), socket::isRegistered, socket);
        } catch (IOException e) {
            socket.close();
            throw e;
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
        // Netty skips options that the system lacks.
        if (HAS_EXTENDED_OPTIONS) {
            channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), idleSeconds);
            channel.config()
                    .setOption(
                            NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), KEEP_ALIVE_INTERVAL_SECONDS);
        }
    }
}
