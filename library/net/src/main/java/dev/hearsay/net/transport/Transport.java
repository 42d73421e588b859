package dev.hearsay.net.transport;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.Version;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** One kind of event loop, and the sockets that fit it. */
public interface Transport {
    /** The size that we ask for both socket buffers, for bursts of packets. The kernel gives less if its limit is lower. */
    int SOCKET_BUFFER = 2 << 20;

    /** Connections that may wait in the kernel to be accepted. */
    int BACKLOG = 1024;

    /** How long an idle connection waits before the kernel probes it. Load balancers forget one after about four minutes. */
    int KEEP_ALIVE_IDLE_SECONDS = 60;

    /** The same for the side that accepted, which only has a descriptor to free. Among 128 members, a live peer sends sooner. */
    int ABANDONED_SECONDS = 300;

    /** The pause between unanswered probes. Linux gives up after nine. */
    int KEEP_ALIVE_INTERVAL_SECONDS = 2;

    /** Returns epoll if it is on the class path and works here, otherwise NIO. */
    static Transport best() {
        try {
            Class.forName("io.netty.channel.epoll.Epoll", false, Transport.class.getClassLoader());
            if (epollFitsNetty() && EpollTransport.available()) {
                return new EpollTransport();
            }
        } catch (ClassNotFoundException | LinkageError e) {
            LoggerFactory.getLogger(Transport.class).trace("no native transport: {}", e.toString());
        }
        return new NioTransport();
    }

    /** Maven may mix versions of Netty. NIO tolerates that, but native code depends on internals. */
    private static boolean epollFitsNetty() {
        Map<String, Version> versions = Version.identify(Transport.class.getClassLoader());
        Version epoll = versions.get("netty-transport-classes-epoll");
        for (String name :
                List.of("netty-common", "netty-buffer", "netty-transport", "netty-transport-native-unix-common")) {
            Version part = versions.get(name);
            if (epoll == null || part == null || !part.artifactVersion().equals(epoll.artifactVersion())) {
                return false;
            }
        }
        return true;
    }

    /** Makes that many event loops. */
    EventLoopGroup loops(int count, ThreadFactory threads);

    /** Returns the channel for outgoing TCP connections. */
    Class<? extends SocketChannel> streamType();

    /** Returns the channel for UDP clients. */
    Class<? extends DatagramChannel> datagramType();

    /**
     * Binds a UDP socket whose IPv4 packets routers may fragment, if this transport can say so. By default Linux forbids that, to learn
     * the path's MTU from the routers' answers. Where those are filtered, long packets vanish.
     */
    BoundSocket<PacketSocket> bindUdp(InetSocketAddress address) throws IOException;

    /** Binds a TCP socket that listens. */
    BoundSocket<Channel> bindTcp(InetSocketAddress address) throws IOException;

    /**
     * Returns whether a failure to connect, other than a timeout, means that nothing listens there. That is evidence
     * against a member.
     */
    boolean refused(ConnectException failure);

    /**
     * Returns whether the kernel has given up an attempt to connect. The JDK tells that from a refusal only in its
     * message, which the system translates. But a refusal takes one round trip, and no kernel gives up within 3 s.
     */
    default boolean timedOut(ConnectException failure, long waitedNanos) {
        return waitedNanos >= TimeUnit.SECONDS.toNanos(3);
    }

    /** Has the kernel probe a connection that carries nothing. By default it would wait for two hours. */
    default void keepAlive(Channel channel) {
        keepAlive(channel, KEEP_ALIVE_IDLE_SECONDS);
    }

    /** Has the kernel end an accepted connection whose close a firewall or a split has swallowed. */
    default void detectLostClose(Channel channel) {
        keepAlive(channel, ABANDONED_SECONDS);
    }

    /** Has the kernel probe a connection that has carried nothing for so long. */
    void keepAlive(Channel channel, int idleSeconds);
}
