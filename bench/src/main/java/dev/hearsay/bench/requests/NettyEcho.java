package dev.hearsay.bench.requests;

import dev.hearsay.net.transport.Transport;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** An echo on the transport that nodes use, without framing or timeouts. Both sides flush once for each batch of reads. */
@SuppressWarnings("FutureReturnValueIgnored") // A failure shows as a missing answer.
final class NettyEcho extends ChannelInboundHandlerAdapter implements Echo {
    private static final Transport TRANSPORT = Transport.best();

    private final byte[] payload = new byte[BYTES];
    private final Queue<CompletableFuture<Boolean>> waiting = new ArrayDeque<>();
    private final Channel channel;
    private int received;
    private boolean reading;

    NettyEcho(int port) {
        channel = new Bootstrap()
                .group(loop())
                .channel(TRANSPORT.streamType())
                .option(ChannelOption.TCP_NODELAY, true)
                .handler(this)
                .connect(Responder.HOST, port)
                .syncUninterruptibly()
                .channel();
    }

    /** Starts the server, and returns its port. */
    static int serve() throws IOException {
        Channel listening = TRANSPORT
                .bindTcp(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .channel()
                .get();
        listening.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object accepted) {
                Channel peer = (Channel) accepted;
                peer.config().setOption(ChannelOption.TCP_NODELAY, true);
                peer.pipeline().addLast(new Mirror());
                listening.eventLoop().register(peer);
            }
        });
        loop().register(listening).syncUninterruptibly();
        return ((InetSocketAddress) listening.localAddress()).getPort();
    }

    private static EventLoopGroup loop() {
        return TRANSPORT.loops(1, new DefaultThreadFactory("echo", true));
    }

    @Override
    public CompletableFuture<?> call() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        if (channel.eventLoop().inEventLoop()) {
            write(answer);
        } else {
            channel.eventLoop().execute(() -> write(answer));
        }
        return answer;
    }

    private void write(CompletableFuture<Boolean> answer) {
        waiting.add(answer);
        channel.write(channel.alloc().ioBuffer(BYTES).writeBytes(payload));
        if (!reading) {
            channel.flush();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        reading = true;
        received += ((ByteBuf) message).readableBytes();
        ((ByteBuf) message).release();
        for (; received >= BYTES; received -= BYTES) {
            waiting.remove().complete(true);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        reading = false;
        context.flush();
    }

    private static final class Mirror extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            context.write(bytes);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            context.flush();
        }
    }
}
