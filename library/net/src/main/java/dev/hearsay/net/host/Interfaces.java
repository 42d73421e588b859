package dev.hearsay.net.host;

import dev.hearsay.net.host.LocalAddress.Link;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The network interfaces of this machine, as the JVM and, on Linux, the kernel's files describe them. */
public final class Interfaces {
    private static final Path DEVICES = Path.of("/sys/class/net");
    private static final Path IPV6 = Path.of("/proc/net/if_inet6");

    /** {@code IFA_F_TEMPORARY} and {@code IFA_F_DEPRECATED} of Linux. */
    private static final int PASSING = 0x01 | 0x20;

    /**
     * What container runtimes and hypervisors call their bridges: for other systems, and for a network namespace whose
     * {@code /sys} is still that of another.
     */
    private static final Pattern BRIDGES = Pattern.compile("(docker|podman|cni|cni-podman|virbr|lxcbr|lxdbr|incusbr|cbr"
            + "|nerdctl|docker_gwbridge|vboxnet|vmnet|bridge)\\d*|br-[0-9a-f]{12}");

    private Interfaces() {}

    /** Returns the addresses of all interfaces that are up, the oldest interface first. */
    public static List<LocalAddress> addresses() {
        List<LocalAddress> addresses = new ArrayList<>();
        try {
            Set<InetAddress> passing = passing(IPV6);
            List<NetworkInterface> all = NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .toList();
            for (NetworkInterface each : all) {
                if (each.isUp()) {
                    addresses.addAll(addresses(each, passing));
                }
            }
        } catch (SocketException e) {
            // An interface vanished meanwhile. Use what was found: the operator can always set the address.
            return addresses;
        }
        return addresses;
    }

    /** Returns the addresses of the interface, whether it is up or not; none if there is no such one. */
    public static List<LocalAddress> addresses(String name) throws SocketException {
        NetworkInterface found = NetworkInterface.getByName(name);
        return found == null ? List.of() : addresses(found, passing(IPV6));
    }

    /** Returns whether loopback is the only interface that is up and has an address; false if that cannot be told. */
    public static boolean hasOnlyLoopback() {
        try {
            for (NetworkInterface each : NetworkInterface.networkInterfaces().toList()) {
                if (!each.isLoopback() && each.isUp() && each.getInetAddresses().hasMoreElements()) {
                    return false;
                }
            }
            return true;
        } catch (SocketException e) {
            return false;
        }
    }

    /** Returns whether this machine has that address, on an interface that is up. */
    public static boolean has(InetAddress ip) {
        try {
            NetworkInterface found = NetworkInterface.getByInetAddress(ip);
            return found != null && found.isUp();
        } catch (SocketException e) {
            return false;
        }
    }

    private static List<LocalAddress> addresses(NetworkInterface from, Set<InetAddress> passing)
            throws SocketException {
        Link link = link(from);
        List<LocalAddress> addresses = new ArrayList<>();
        for (InterfaceAddress each : from.getInterfaceAddresses()) {
            InetAddress ip = withoutZone(each.getAddress().getAddress());
            addresses.add(
                    new LocalAddress(ip, each.getNetworkPrefixLength(), from.getName(), link, passing.contains(ip)));
        }
        return addresses;
    }

    private static Link link(NetworkInterface of) throws SocketException {
        if (of.isLoopback()) {
            return Link.LOOPBACK;
        } else if (of.isPointToPoint()) {
            return Link.TUNNEL;
        }
        return isInnerBridge(DEVICES, of.getName()) ? Link.BRIDGE : Link.NETWORK;
    }

    /** Returns whether it is a bridge without a port to the outside. */
    static boolean isInnerBridge(Path devices, String name) {
        Path ports = devices.resolve(name).resolve("brif");
        if (!Files.isDirectory(ports)) {
            return BRIDGES.matcher(name).matches();
        }
        try (DirectoryStream<Path> all = Files.newDirectoryStream(ports)) {
            for (Path port : all) {
                if (isHardware(devices.resolve(String.valueOf(port.getFileName())))) {
                    return false;
                }
            }
        } catch (IOException e) {
            return true;
        }
        return true;
    }

    /** Returns whether it is a network card, or a bond or VLAN on one. Only a card has a device behind it. */
    private static boolean isHardware(Path device) {
        return Files.exists(device.resolve("device"))
                || Files.exists(device.resolve("bonding"))
                || Files.exists(device.resolve("phy80211"))
                || isVlan(device);
    }

    private static boolean isVlan(Path device) {
        try {
            return Files.readString(device.resolve("uevent")).contains("DEVTYPE=vlan");
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Reads the temporary and deprecated IPv6 addresses. A line has address, index, bits, scope and flags in
     * hexadecimal, and the name.
     */
    static Set<InetAddress> passing(Path file) {
        Set<InetAddress> passing = new HashSet<>();
        try {
            for (String line : Files.readAllLines(file)) {
                String[] fields = line.strip().split("\\s+");
                if (fields.length >= 6 && (Integer.parseInt(fields[4], 16) & PASSING) != 0) {
                    passing.add(withoutZone(HexFormat.of().parseHex(fields[0])));
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            // Not Linux, or no IPv6: no address is known to be temporary.
            return passing;
        }
        return passing;
    }

    private static InetAddress withoutZone(byte[] ip) {
        try {
            return ip.length == 4 ? InetAddress.getByAddress(ip) : Inet6Address.getByAddress(null, ip, -1);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address has 4 or 16 bytes", e);
        }
    }
}
