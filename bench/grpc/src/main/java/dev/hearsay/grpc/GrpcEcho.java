package dev.hearsay.grpc;

import dev.hearsay.bench.requests.Echo;
import dev.hearsay.bench.requests.Rpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;

/** A unary call of grpc-java on one connection, without TLS, protobuf or a deadline. */
public final class GrpcEcho implements Rpc {
    private static final MethodDescriptor<byte[], byte[]> ECHO = MethodDescriptor.newBuilder(new Raw(), new Raw())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("bench/echo")
            .build();

    @Override
    public int serve(InetSocketAddress address, boolean direct) throws IOException {
        NettyServerBuilder server = NettyServerBuilder.forAddress(address)
                .addService(ServerServiceDefinition.builder("bench")
                        .addMethod(ECHO, ServerCalls.asyncUnaryCall((payload, reply) -> {
                            reply.onNext(payload);
                            reply.onCompleted();
                        }))
                        .build());
        return (direct ? server.directExecutor() : server).build().start().getPort();
    }

    @Override
    public Echo connect(InetSocketAddress address, boolean direct) {
        NettyChannelBuilder channel = NettyChannelBuilder.forAddress(address).usePlaintext();
        return new Client((direct ? channel.directExecutor() : channel).build());
    }

    private static final class Client implements Echo {
        private final Channel channel;
        private final byte[] payload = new byte[BYTES];

        Client(Channel channel) {
            this.channel = channel;
        }

        @Override
        public CompletableFuture<?> call() {
            Answer answer = new Answer();
            ClientCalls.asyncUnaryCall(channel.newCall(ECHO, CallOptions.DEFAULT), payload, answer);
            return answer;
        }

        /** As a blocking stub does, which saves the hand-over to the executor. */
        @Override
        public Object callAndWait() {
            return ClientCalls.blockingUnaryCall(channel, ECHO, CallOptions.DEFAULT, payload);
        }
    }

    private static final class Answer extends CompletableFuture<Boolean> implements StreamObserver<byte[]> {
        @Override
        public void onNext(byte[] reply) {}

        @Override
        public void onError(Throwable failure) {
            completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            complete(true);
        }
    }

    private static final class Raw implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new Sized(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readNBytes(stream.available());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Tells its length, as protobuf's streams do, so that gRPC need not buffer it. */
    private static final class Sized extends ByteArrayInputStream implements KnownLength {
        Sized(byte[] bytes) {
            super(bytes);
        }
    }
}
