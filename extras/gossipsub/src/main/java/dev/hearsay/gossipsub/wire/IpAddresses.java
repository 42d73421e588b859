package dev.hearsay.gossipsub.wire;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.membership.IpText;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Classifies IP addresses of 4 or 16 bytes. Never looks a name up. */
public final class IpAddresses {

    private static final List<Block> LOOPBACK = blocks("127.0.0.0/8 ::1/128");
    private static final List<Block> MAPPED = blocks("::ffff:0:0/96");
    /** "This network", link-local (where clouds serve their metadata), multicast and reserved. */
    private static final List<Block> NO_PEER = blocks("0.0.0.0/8 169.254.0.0/16 224.0.0.0/3 ::/128 fe80::/10 ff00::/8");
    /** IANA's special-purpose blocks, with 6to4 and Teredo, which can wrap a private IPv4 address. */
    private static final List<Block> SPECIAL = blocks("10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 172.16.0.0/12 192.0.0.0/24"
            + " 192.168.0.0/16 198.18.0.0/15 ::/3 2001::/32 2002::/16 4000::/2 8000::/1");

    private record Block(Bytes prefix, int bits) {
        boolean contains(byte[] ip) {
            boolean same = ip.length == prefix.length();
            for (int bit = 0; same && bit < bits; bit++) {
                same = ((ip[bit / 8] ^ prefix.at(bit / 8)) & (0x80 >> (bit % 8))) == 0;
            }
            return same;
        }
    }

    private IpAddresses() {}

    /** Returns the IPv4 address in {@code ::ffff:a.b.c.d}, and any other address as it is. */
    public static byte[] unmapped(byte[] ip) {
        return within(MAPPED, ip) ? Arrays.copyOfRange(ip, 12, 16) : ip;
    }

    /** Returns an IPv4 address, or the /64 of an IPv6 address, as text. */
    public static String network(byte[] ip) {
        return ip.length == 4 ? IpText.text(ip) : IpText.text(Arrays.copyOf(Arrays.copyOf(ip, 8), 16)) + "/64";
    }

    public static boolean isWildcard(byte[] ip) {
        return Arrays.equals(ip, new byte[ip.length]);
    }

    public static boolean isLoopback(byte[] ip) {
        return within(LOOPBACK, ip);
    }

    public static boolean isDialable(byte[] ip) {
        return !within(NO_PEER, ip);
    }

    public static boolean isPublic(byte[] ip) {
        return isDialable(ip) && !within(SPECIAL, ip);
    }

    private static boolean within(List<Block> blocks, byte[] ip) {
        return blocks.stream().anyMatch(block -> block.contains(ip));
    }

    private static List<Block> blocks(String text) {
        return Stream.of(text.split(" "))
                .map(block -> block.split("/"))
                .map(parts ->
                        new Block(Bytes.adopt(requireNonNull(IpText.parse(parts[0]))), Integer.parseInt(parts[1])))
                .toList();
    }
}
