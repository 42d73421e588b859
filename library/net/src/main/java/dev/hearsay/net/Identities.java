package dev.hearsay.net;

import dev.hearsay.HearsayException;
import dev.hearsay.core.Address;
import dev.hearsay.core.Identity;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Instant;

/** Builds a node's identity from its settings and sockets. */
final class Identities {
    /** Incarnations count seconds from the start of 2020 (UTC), so that a restarted node has a higher one than its predecessor. */
    private static final long INCARNATION_EPOCH = 1_577_836_800;

    private Identities() {}

    /** Returns the identity. Throws as {@link NetCluster#start} does. */
    static Identity of(NodeSettings settings, Sockets sockets) {
        long incarnation = settings.incarnation != 0
                ? settings.incarnation
                : Math.max(1, Instant.now().getEpochSecond() - INCARNATION_EPOCH);
        String host = settings.advertiseHost;
        InetAddress ip = host == null
                ? OwnAddress.of(settings, sockets.local().getAddress())
                : resolve("advertise", host, settings.confinement);
        if (ip.isAnyLocalAddress()) {
            throw new IllegalArgumentException("advertise address " + NetUtil.toAddressString(ip)
                    + " is a wildcard: must be an address at which others reach this member");
        }
        int port = settings.advertisePort != 0
                ? settings.advertisePort
                : sockets.local().getPort();
        Identity self = new Identity(
                settings.name, Address.of(ip.getAddress(), port), settings.meta, settings.versions, incarnation);
        settings.rules.check(self);
        return self;
    }

    static InetAddress resolve(String what, String host, Confinement confinement) {
        if (confinement == Confinement.LOOPBACK && host.equalsIgnoreCase("localhost")) {
            return InetAddress.getLoopbackAddress();
        }
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new HearsayException("cannot resolve the " + what + " address '" + host + "': unknown host", e, true);
        }
    }
}
