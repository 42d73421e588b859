package dev.hearsay.bench.requests;

import java.io.IOException;
import java.net.InetSocketAddress;

/** An echo in another system. With {@code direct}, its callbacks run on its event loop instead of its default executor. */
public interface Rpc {
    /** Starts a server, and returns its port. */
    int serve(InetSocketAddress address, boolean direct) throws IOException;

    /** Returns a client of such a server. */
    Echo connect(InetSocketAddress address, boolean direct);

    /** Returns gRPC, which {@code bench/grpc} builds so that no other build has to fetch it. */
    static Rpc grpc() throws ReflectiveOperationException {
        return Class.forName("dev.hearsay.grpc.GrpcEcho")
                .asSubclass(Rpc.class)
                .getConstructor()
                .newInstance();
    }
}
