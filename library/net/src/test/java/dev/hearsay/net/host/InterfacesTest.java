package dev.hearsay.net.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterfacesTest {

    @TempDir
    private Path devices;

    @Test
    void a_bridge_is_known_by_its_ports_whatever_it_is_called() throws IOException {
        Files.createDirectories(devices.resolve("lan/brif/veth1"));
        Files.createDirectories(devices.resolve("veth1"));
        Files.createDirectories(devices.resolve("eth0/device"));
        Files.createDirectories(devices.resolve("eth0.7"));
        Files.writeString(devices.resolve("eth0.7/uevent"), "DEVTYPE=vlan\nINTERFACE=eth0.7\n");

        assertTrue(Interfaces.isInnerBridge(devices, "lan"));
        assertFalse(Interfaces.isInnerBridge(devices, "eth0"));

        Files.createDirectories(devices.resolve("lan/brif/eth0"));
        assertFalse(Interfaces.isInnerBridge(devices, "lan"), "with a network card in it");

        Files.createDirectories(devices.resolve("vmbr1/brif/eth0.7"));
        assertFalse(Interfaces.isInnerBridge(devices, "vmbr1"), "with a VLAN in it");
    }

    @Test
    void without_the_kernels_files_a_bridge_is_known_by_its_name() {
        for (String name : new String[] {"docker0", "br-0123456789ab", "virbr0", "cni0", "podman1", "vmnet8"}) {
            assertTrue(Interfaces.isInnerBridge(devices, name), name);
        }
        for (String name : new String[] {"eth0", "br0", "br-lan", "en0", "wlan0", "vmbr0"}) {
            assertFalse(Interfaces.isInnerBridge(devices, name), name);
        }
    }

    @Test
    void privacy_addresses_and_deprecated_ones_pass() throws IOException {
        Path file = devices.resolve("if_inet6");
        Files.writeString(file, """
                00000000000000000000000000000001 01 80 10 80       lo
                20010db8000100000000000000000005 02 40 00 00     eth0
                20010db800010000000000000000abcd 02 40 00 01     eth0
                20010db8000200000000000000000005 02 40 00 20     eth0
                """);

        assertEquals(
                Set.of(InetAddress.getByName("2001:db8:1::abcd"), InetAddress.getByName("2001:db8:2::5")),
                Interfaces.passing(file));
        assertEquals(Set.of(), Interfaces.passing(devices.resolve("none")));
    }

    @Test
    void this_machine_has_loopback_and_reaches_itself_from_there() throws IOException {
        InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});

        assertTrue(Interfaces.addresses().stream().anyMatch(each -> each.ip().equals(loopback)));
        assertTrue(Interfaces.has(loopback));
        assertFalse(Interfaces.has(InetAddress.getByName("192.0.2.1")));
        assertEquals(loopback, RoutingTable.OF_KERNEL.source(loopback));
    }
}
