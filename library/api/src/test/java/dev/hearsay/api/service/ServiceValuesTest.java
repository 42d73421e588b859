package dev.hearsay.api.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ServiceValuesTest {
    private static final Service WEB = Service.of("web", 80);
    private static final Check TCP = Check.tcp("::1", 80);

    private static void refused(String message, Executable making) {
        assertEquals(
                message, assertThrows(IllegalArgumentException.class, making).getMessage());
    }

    @Test
    void aWrongValueNamesItsRule() {
        refused("service name is empty: must have 1 to 255 bytes", () -> Service.of(" ", 80));
        refused("service port is 70000: must be 0 to 65535", () -> Service.of("web", 70_000));
        refused("service id has a control character: must be one line of printable text", () -> WEB.withId("a\r\nb"));
        refused(
                "service address is '10.0.0.1:80': must be a host name or an IP address, without scheme and port",
                () -> WEB.withAddress("10.0.0.1:80"));
        refused(
                "check URL is 'localhost:80': must look like http://localhost:8080/health",
                () -> Check.http("localhost:80"));
        refused("check TTL is 0s: must be 0.1s to 876000h", () -> Check.ttl(Duration.ZERO));
        refused("check id 'serfHealth' is reserved: choose another", () -> TCP.withId("serfHealth"));
        refused(
                "two checks have the id 'a': give each its own",
                () -> new Registration(WEB, List.of(TCP.withId("a"), TCP.withId("a"))));
    }

    @Test
    void checksGetTheIdsThatConsulGivesThem() {
        assertEquals(
                "service:web",
                new Registration(WEB, List.of(TCP)).checks().get(0).id());
        assertEquals(
                "service:web:2",
                new Registration(WEB, List.of(TCP.withId("a"), TCP))
                        .checks()
                        .get(1)
                        .id());
    }
}
