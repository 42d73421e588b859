package dev.hearsay.net;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;

/** Linux answers on every address from 127.0.0.1 up, but macOS only on the first. */
public final class Loopback {
    private Loopback() {}

    /** Skips the test unless this machine has the address. */
    public static void assumeAddress(String address) throws IOException {
        try {
            new DatagramSocket(new InetSocketAddress(address, 0)).close();
        } catch (BindException e) {
            abort("the test needs the loopback address " + address + ", which this machine lacks");
        }
    }
}
