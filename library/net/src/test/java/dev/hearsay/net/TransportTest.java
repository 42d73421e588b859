package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.HearsayException;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The build runs the tests that touch sockets with and without the native library. Each run says which transport it expects. */
class TransportTest {
    @Test
    void the_native_transport_is_used_exactly_if_its_library_is_there() {
        assertEquals(
                System.getProperty("transport.expected", "NioTransport"),
                HearsayRuntime.TRANSPORT.getClass().getSimpleName());
    }

    @Test
    void a_port_in_use_is_told_by_the_type_of_the_cause() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket tcp = new ServerSocket(0, 1, loopback);
                DatagramSocket udp = new DatagramSocket(0, loopback)) {
            for (int port : List.of(tcp.getLocalPort(), udp.getLocalPort())) {
                HearsayException failure = assertThrows(HearsayException.class, () -> Sockets.bind(loopback, port));
                assertInstanceOf(BindException.class, failure.getCause());
            }
        }
    }

    @Test
    @DisabledIfSystemProperty(named = "transport.expected", matches = "EpollTransport")
    void a_timeout_is_told_from_a_refusal_in_any_language() {
        ConnectException failure = new ConnectException("Connexion terminée par expiration du délai d'attente");
        assertTrue(HearsayRuntime.TRANSPORT.timedOut(failure, TimeUnit.SECONDS.toNanos(7)));
        assertFalse(HearsayRuntime.TRANSPORT.timedOut(failure, TimeUnit.MILLISECONDS.toNanos(300)));
    }

    @Test
    @EnabledIfSystemProperty(named = "transport.expected", matches = "EpollTransport")
    void a_lack_of_local_ports_is_no_evidence_against_a_member() {
        assertFalse(HearsayRuntime.TRANSPORT.refused(
                new ConnectException("connect(..) failed: Cannot assign requested address")));
    }
}
