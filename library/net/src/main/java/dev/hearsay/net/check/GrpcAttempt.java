package dev.hearsay.net.check;

import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.node.service.CheckRunner.Result;
import dev.hearsay.node.text.HostPort;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrame;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.util.concurrent.CompletableFuture;

/** One call of {@code grpc.health.v1.Health/Check}, as gRPC's PROTOCOL-HTTP2.md describes it. */
final class GrpcAttempt extends Attempt {
    /** A real response has seven. */
    private static final int MAX_RESPONSE_BYTES = 4096;

    private final CheckTarget.Grpc target;

    GrpcAttempt(CheckTarget.Grpc target, CompletableFuture<Result> result) {
        super(new HostPort(target.address(), target.port()), result);
        this.target = target;
    }

    @Override
    String title() {
        return "gRPC check " + endpoint() + (target.service().isEmpty() ? "" : "/" + target.service());
    }

    @Override
    void ask(Channel channel) throws GeneralSecurityException {
        if (target.tls()) {
            channel.pipeline().addLast(Tls.handler(endpoint(), target.tlsServerName(), target.tlsSkipVerify(), "h2"));
        }
        new Connection().open(channel);
    }

    private final class Connection extends Reader<Object> {
        Connection() {
            super(Object.class);
        }

        void open(Channel channel) {
            channel.pipeline()
                    .addLast(Http2FrameCodecBuilder.forClient()
                            .initialSettings(Http2Settings.defaultSettings().pushEnabled(false))
                            .gracefulShutdownTimeoutMillis(0)
                            .build())
                    .addLast(new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()))
                    .addLast(this);
            new Http2StreamChannelBootstrap(channel).handler(new Call()).open().addListener(opened -> {
                if (!opened.isSuccess()) {
                    fail(opened.cause());
                }
            });
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object frame) {
            // The codec has already answered settings and pings.
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (cause instanceof Http2Exception) {
                fail("the response is not valid HTTP/2. Check the port and GRPCUseTLS");
            } else {
                fail(cause);
            }
        }
    }

    private final class Call extends Reader<Http2StreamFrame> {
        private final ByteArrayOutputStream response = new ByteArrayOutputStream();

        Call() {
            super(Http2StreamFrame.class);
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the stream.
        public void channelActive(ChannelHandlerContext context) {
            context.write(new DefaultHttp2HeadersFrame(new DefaultHttp2Headers()
                    .method("POST")
                    .scheme(target.tls() ? "https" : "http")
                    .authority(endpoint().toString())
                    .path("/grpc.health.v1.Health/Check")
                    .add("content-type", "application/grpc")
                    .add("te", "trailers")
                    .add("user-agent", USER_AGENT)));
            context.writeAndFlush(
                    new DefaultHttp2DataFrame(Unpooled.wrappedBuffer(GrpcHealth.request(target.service())), true));
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Http2StreamFrame frame) {
            if (frame instanceof Http2HeadersFrame head) {
                onHeaders(head);
            } else if (frame instanceof Http2DataFrame data) {
                if (data.isEndStream() || response.size() + data.content().readableBytes() > MAX_RESPONSE_BYTES) {
                    fail("the response is not from a gRPC health service");
                } else {
                    response.writeBytes(ByteBufUtil.getBytes(data.content()));
                }
            }
        }

        private void onHeaders(Http2HeadersFrame frame) {
            Http2Headers headers = frame.headers();
            Integer code = headers.getInt("grpc-status");
            if (code == null) {
                if (frame.isEndStream() || !headers.contains(":status", "200")) {
                    fail("the response has HTTP status " + headers.get(":status", "200") + " and no gRPC status");
                }
            } else if (code != 0) {
                fail(GrpcHealth.error(code, headers.get("grpc-message", "").toString()));
            } else {
                String serving = GrpcHealth.servingStatus(response.toByteArray());
                if (serving.equals(GrpcHealth.SERVING)) {
                    finish(HealthStatus.PASSING, "success");
                } else {
                    fail("serving status: " + serving);
                }
            }
        }
    }
}
