package dev.hearsay.net.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearsay.net.host.LocalAddress.Link;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AddressChoiceTest {
    private final List<LocalAddress> machine = new ArrayList<>();
    private final Map<InetAddress, InetAddress> routes = new HashMap<>();

    AddressChoiceTest() {
        has("127.0.0.1/8", "lo", Link.LOOPBACK);
    }

    @Test
    void a_bridge_to_containers_is_never_taken_whenever_it_came_up() {
        has("172.17.0.1/16", "docker0", Link.BRIDGE);
        has("10.0.0.5/24", "eth0", Link.NETWORK);
        assertEquals("10.0.0.5", chosen());

        route("192.0.2.1", "10.0.0.5");
        assertEquals("10.0.0.5", chosen());

        route("172.17.0.9", "172.17.0.1");
        assertEquals("10.0.0.5", chosenFor("172.17.0.9"), "a seed in a container");
    }

    @Test
    void a_bridge_that_has_the_default_route_leads_to_the_outside() {
        has("172.17.0.1/16", "docker0", Link.BRIDGE);
        has("10.0.0.5/24", "vmbr0", Link.BRIDGE);
        route("192.0.2.1", "10.0.0.5");

        assertEquals("10.0.0.5", chosen());
    }

    @Test
    void the_address_is_the_one_from_which_the_seed_is_reached() {
        has("10.0.0.5/24", "eth0", Link.NETWORK);
        has("10.8.0.5/24", "tun0", Link.TUNNEL);
        route("192.0.2.1", "10.0.0.5");
        route("10.8.0.1", "10.8.0.5");
        route("127.0.0.1", "127.0.0.1");

        assertEquals("10.8.0.5", chosenFor("10.8.0.1"));
        assertEquals("10.0.0.5", chosenFor("127.0.0.1"), "others cannot use what reaches a seed on this machine");
        assertEquals("10.0.0.5", chosenFor("10.9.9.9"), "no route");
    }

    @Test
    void the_reason_names_the_seed_as_people_write_it() {
        has("fd00::5/64", "eth0", Link.NETWORK);
        route("fd00::9", "fd00::5");

        assertEquals(
                "from which this machine reaches the seed fd00::9",
                AddressChoice.of(true, ip("fd00::9"), machine, routes::get).reason());
    }

    @Test
    void a_tunnel_with_the_default_route_is_taken_only_if_there_is_nothing_else() {
        has("10.8.0.5/24", "tun0", Link.TUNNEL);
        route("192.0.2.1", "10.8.0.5");
        assertEquals("10.8.0.5", chosen());

        has("192.168.1.5/24", "eth0", Link.NETWORK);
        assertEquals("192.168.1.5", chosen());
    }

    @Test
    void an_address_that_keepalived_moves_is_not_taken() {
        has("10.0.0.100/32", "eth0", Link.NETWORK);
        has("10.0.0.5/24", "eth0", Link.NETWORK);
        assertEquals("10.0.0.5", chosen());

        route("10.0.0.100", "10.0.0.100");
        assertEquals("10.0.0.5", chosenFor("10.0.0.100"), "the seed is the address that moves, and it is here");
    }

    @Test
    void an_address_that_stands_alone_is_taken_if_it_is_the_only_one() {
        has("10.0.0.5/32", "ens4", Link.NETWORK);
        route("192.0.2.1", "10.0.0.5");

        assertEquals("10.0.0.5", chosen());
    }

    @Test
    void a_host_without_ipv4_takes_a_global_address_that_stays() {
        has("fe80::1/64", "eth0", Link.NETWORK);
        machine.add(new LocalAddress(ip("2001:db8:1::abcd"), 64, "eth0", Link.NETWORK, true));
        has("2001:db8:1::5/64", "eth0", Link.NETWORK);
        route("2001:db8::1", "2001:db8:1::abcd");

        assertEquals("2001:db8:1::5", chosen());
    }

    @Test
    void ipv4_goes_first_unless_only_ipv6_is_listened_on() {
        has("10.0.0.5/24", "eth0", Link.NETWORK);
        has("fd00::5/64", "eth0", Link.NETWORK);
        route("2001:db8::1", "fd00::5");

        assertEquals("10.0.0.5", chosen());
        assertEquals("fd00::5", text(AddressChoice.of(true, null, machine, routes::get)));
    }

    @Test
    void nothing_is_better_than_link_local() {
        has("169.254.1.1/16", "eth0", Link.NETWORK);
        has("fe80::1/64", "eth0", Link.NETWORK);
        route("192.0.2.1", "169.254.1.1");

        assertNull(AddressChoice.of(false, null, machine, routes::get).chosen());
    }

    @Test
    void without_routes_a_private_address_goes_first() {
        has("8.8.8.8/24", "eth0", Link.NETWORK);
        assertEquals("8.8.8.8", chosen());

        has("192.168.1.5/24", "eth1", Link.NETWORK);
        assertEquals("192.168.1.5", chosen());
    }

    @Test
    void it_says_what_it_could_have_been_as_well() {
        has("10.0.0.5/24", "eth0", Link.NETWORK);
        has("10.0.0.100/32", "eth0", Link.NETWORK);
        has("fd00::5/64", "eth1", Link.NETWORK);
        has("172.17.0.1/16", "docker0", Link.BRIDGE);
        has("192.168.1.5/24", "eth1", Link.NETWORK);

        AddressChoice choice = AddressChoice.of(false, null, machine, routes::get);

        assertEquals("10.0.0.5 (eth0)", String.valueOf(choice.chosen()));
        assertEquals("[192.168.1.5 (eth1)]", choice.others().toString());
    }

    @Test
    void of_one_interface_the_addresses_that_others_can_use_are_named_ipv4_first() {
        has("fe80::1/64", "eth0", Link.NETWORK);
        has("2001:db8:1::5/64", "eth0", Link.NETWORK);
        has("10.0.0.100/32", "eth0", Link.NETWORK);
        has("10.0.0.5/24", "eth0", Link.NETWORK);

        List<LocalAddress> eth0 = machine.subList(1, machine.size());

        assertEquals(
                List.of("10.0.0.5", "10.0.0.100", "2001:db8:1::5"),
                AddressChoice.ofOne(eth0).stream().map(LocalAddress::host).toList());
        assertEquals(List.of(), AddressChoice.ofOne(eth0.subList(0, 1)));
    }

    private void has(String network, String iface, Link link) {
        String[] parts = network.split("/");
        machine.add(new LocalAddress(ip(parts[0]), Integer.parseInt(parts[1]), iface, link, false));
    }

    private void route(String target, String source) {
        routes.put(ip(target), ip(source));
    }

    private String chosen() {
        return text(AddressChoice.of(false, null, machine, routes::get));
    }

    private String chosenFor(String seed) {
        return text(AddressChoice.of(false, ip(seed), machine, routes::get));
    }

    private static String text(AddressChoice choice) {
        return choice.chosen() == null ? "none" : choice.chosen().host();
    }

    private static InetAddress ip(String literal) {
        try {
            return InetAddress.getByAddress(NetUtil.createByteArrayFromIpAddressString(literal));
        } catch (java.net.UnknownHostException e) {
            throw new IllegalArgumentException(literal, e);
        }
    }
}
