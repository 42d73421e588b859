package dev.hearsay.bench.requests;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.Request;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;

/** The second process. It prints its ports, and ends when its standard input closes. */
public final class Responder {
    static final String HOST = "127.0.0.1";
    static final String NAME = "responder";
    static final String PORT = "port ";

    private Responder() {}

    /** Takes the file with the key for TLS. */
    public static void main(String[] args) throws Exception {
        ServerSocket bare = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        for (ServerSocket listening : List.of(bare, new Tls(Path.of(args[0])).listen())) {
            new Thread(() -> sink(listening)).start();
            System.out.println(PORT + listening.getLocalPort());
        }
        System.out.println(PORT + NettyEcho.serve());
        for (boolean direct : List.of(false, true)) {
            System.out.println(PORT + Rpc.grpc().serve(at(0), direct));
        }
        for (Setup setup : Setup.values()) {
            Cluster node = setup.start(NAME);
            node.onRequest("echo", Request::payload);
            node.onRequest("sink", request -> new byte[1]);
            System.out.println(PORT + node.self().address().getPort());
        }
        System.in.readAllBytes();
        System.exit(0);
    }

    static InetSocketAddress at(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** Like a handler, it gets each payload in a new array, made when the first byte announces it. */
    private static void sink(ServerSocket listening) {
        try (listening;
                Socket socket = listening.accept()) {
            socket.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            while (in.read() >= 0) {
                in.readFully(new byte[Request.MAX_BYTES - 1]);
                socket.getOutputStream().write(1);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
