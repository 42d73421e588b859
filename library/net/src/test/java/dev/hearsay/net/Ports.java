package dev.hearsay.net;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * Ports for tests that must know a number before they bind it, or need it for both TCP and UDP. A port that the kernel chose is free for
 * one protocol only, and any outgoing connection may take it next. These lie below the kernel's range.
 */
public final class Ports {
    private static final int FIRST = 20_000;
    private static final int END = 32_000;
    private static final int BLOCK = 200;

    /** Stays bound to the first port of this JVM's block, so that other JVMs of the build choose another. */
    private static final ServerSocket CLAIM = claimBlock();

    private static int taken;

    private Ports() {}

    /** A port of the loopback address that is free for TCP and UDP. */
    public static synchronized int free() {
        for (int tries = 1; tries < BLOCK; tries++) {
            int port = CLAIM.getLocalPort() + 1 + taken++ % (BLOCK - 1);
            try {
                listen(port).close();
                new DatagramSocket(port, InetAddress.getLoopbackAddress()).close();
                return port;
            } catch (IOException inUse) {
                // The next one.
            }
        }
        throw new IllegalStateException("all " + BLOCK + " ports from " + CLAIM.getLocalPort() + " are in use");
    }

    private static ServerSocket claimBlock() {
        for (int port = FIRST; port < END; port += BLOCK) {
            try {
                return listen(port);
            } catch (IOException claimed) {
                // The next one.
            }
        }
        throw new IllegalStateException("no block of ports between " + FIRST + " and " + END + " is free");
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
