package dev.hearsay.net;

import dev.hearsay.core.Address;
import dev.hearsay.node.runtime.Endpoints;
import dev.hearsay.node.runtime.Mismatch;
import dev.hearsay.node.runtime.Traffic;
import dev.hearsay.wire.DropCounters;
import dev.hearsay.wire.StreamCodec;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * What a node's packet and stream channels share.
 *
 * @param driver gets the messages that arrive
 * @param resources the sockets, the loop, and the settings
 * @param streams encodes and decodes streams
 * @param traffic counts packets, streams and bytes
 * @param mismatch explains input that cannot be decoded
 * @param drops counts that input
 */
record ChannelContext(
        NodeDriver driver,
        NodeResources resources,
        StreamCodec streams,
        Traffic traffic,
        Mismatch mismatch,
        DropCounters drops) {
    /** Opens a TCP connection from the node's own address. The caller limits the time. */
    ChannelFuture connect(Address to, ChannelHandler handler, boolean keepAlive) {
        Bootstrap bootstrap = new Bootstrap()
                .group(resources.lane().loop())
                .channel(HearsayRuntime.TRANSPORT.streamType())
                .disableResolver()
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, keepAlive)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0)
                .handler(handler);
        InetAddress local = resources.sockets().local().getAddress();
        InetSocketAddress remote = Endpoints.toSocket(to);
        return local.isAnyLocalAddress()
                ? bootstrap.connect(remote)
                : bootstrap.connect(remote, new InetSocketAddress(local, 0));
    }
}
