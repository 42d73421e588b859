package dev.hearsay.examples.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.netty.util.Version;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** gRPC and Hearsay share a process, on the parts of Netty that Maven chooses when gRPC is declared first. */
@Timeout(60)
class BesideGrpcTest {
    private static final MethodDescriptor<String, String> WHO = MethodDescriptor.<String, String>newBuilder()
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(MethodDescriptor.generateFullMethodName("Members", "Find"))
            .setRequestMarshaller(new Text())
            .setResponseMarshaller(new Text())
            .build();

    @Test
    void a_service_answers_calls_and_knows_its_peers() throws Exception {
        assertTrue(
                Version.identify().values().stream()
                        .anyMatch(part -> part.artifactVersion().startsWith("4.1.")),
                "gRPC is to bring an older Netty: " + Version.identify());
        try (Cluster one = Hearsay.builder().name("one").bind("127.0.0.1", 0).start();
                Cluster two = Hearsay.builder().name("two").bind("127.0.0.1", 0).start()) {
            two.join("127.0.0.1:" + one.self().address().getPort()).get().orThrow();
            two.state().map("where", Codec.TEXT).put("one", "here").get();
            Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .addService(ServerServiceDefinition.builder("Members")
                            .addMethod(WHO, ServerCalls.asyncUnaryCall((name, answer) -> {
                                answer.onNext(
                                        two.member(name).orElseThrow().status().toString());
                                answer.onCompleted();
                            }))
                            .build())
                    .build()
                    .start();
            ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                    .usePlaintext()
                    .build();
            try {
                assertEquals("ALIVE", ClientCalls.blockingUnaryCall(channel, WHO, CallOptions.DEFAULT, "one"));
            } finally {
                channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
                server.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
            }
        }
    }

    /** Text as it is. */
    private static final class Text implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String value) {
            return new ByteArrayInputStream(value.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String parse(InputStream stream) {
            try {
                return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
