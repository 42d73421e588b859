package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.net.ConnectException;
import org.junit.jupiter.api.Test;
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
    @EnabledIfSystemProperty(named = "transport.expected", matches = "EpollTransport")
    void a_lack_of_local_ports_is_no_evidence_against_a_member() {
        assertFalse(HearsayRuntime.TRANSPORT.refused(
                new ConnectException("connect(..) failed: Cannot assign requested address")));
    }
}
