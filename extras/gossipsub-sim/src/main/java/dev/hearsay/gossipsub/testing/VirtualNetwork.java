package dev.hearsay.gossipsub.testing;

import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.IpText;
import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.sim.Timeline;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** What the hosts of one simulation share: the clock, the queue of events, and who listens where. */
final class VirtualNetwork extends Timeline {
    private static final long LEAST_LATENCY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MOST_LATENCY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** By then a dial has been answered, and each side has the other's subscriptions. */
    static final long LONGEST_CONNECT_NANOS = 6 * MOST_LATENCY_NANOS;

    final Prng random;
    final Map<Multiaddr, VirtualHost> listeners = new HashMap<>();

    /** The DNS records of each name: IP addresses, and texts. */
    final Map<String, List<String>> names = new HashMap<>();

    private final long seed;
    private int machines;

    VirtualNetwork(long seed) {
        this.seed = seed;
        random = new Prng(seed);
        names.put("localhost", List.of("127.0.0.1"));
    }

    /** Returns the address with this IP address and port. */
    static Multiaddr address(String ip, int port) {
        return Multiaddr.parse((ip.contains(":") ? "/ip6/" : "/ip4/") + ip + "/tcp/" + port);
    }

    /** Returns the IP addresses that an address stands for, without a peer id. */
    List<Multiaddr> resolve(Multiaddr address) {
        if (!address.isName()) {
            return List.of(address.withoutPeerId());
        }
        return names.getOrDefault(address.host(), List.of()).stream()
                .filter(record -> IpText.parse(record) != null)
                .filter(ip -> !address.toString().startsWith(ip.contains(":") ? "/dns4/" : "/dns6/"))
                .map(ip -> address(ip, address.port()))
                .toList();
    }

    int newMachine() {
        return ++machines;
    }

    Identity newIdentity() {
        return Identity.fromSeed(randomBytes(32));
    }

    byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) random.nextInt();
        }
        return bytes;
    }

    /** Returns the one-way delay between two machines. It never changes, so a connection keeps its order. */
    long latency(int one, int other) {
        long pair = (long) Math.min(one, other) << Integer.SIZE | Math.max(one, other);
        return LEAST_LATENCY_NANOS
                + Math.floorMod(Prng.mix(seed + Prng.mix(pair)), MOST_LATENCY_NANOS - LEAST_LATENCY_NANOS);
    }
}
