package dev.hearsay.bench.requests;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.Request;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** The second process. It prints its ports, and ends when the bare socket closes. */
public final class Responder {
    static final String HOST = "127.0.0.1";
    static final String NAME = "responder";
    static final String PORT = "port ";

    private Responder() {}

    /** Takes no arguments. */
    public static void main(String[] args) throws IOException {
        try (ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            System.out.println(PORT + listening.getLocalPort());
            System.out.println(PORT + NettyEcho.serve());
            for (Setup setup : Setup.values()) {
                Cluster node = setup.start(NAME);
                node.onRequest("echo", Request::payload);
                node.onRequest("sink", request -> new byte[1]);
                System.out.println(PORT + node.self().address().getPort());
            }
            try (Socket socket = listening.accept()) {
                sink(socket);
            }
        }
        System.exit(0);
    }

    /** Like a handler, it gets each payload in a new array, made when the first byte announces it. */
    private static void sink(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        while (in.read() >= 0) {
            in.readFully(new byte[Request.MAX_BYTES - 1]);
            socket.getOutputStream().write(1);
        }
    }
}
