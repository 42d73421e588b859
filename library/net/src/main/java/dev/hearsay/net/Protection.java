package dev.hearsay.net;

import dev.hearsay.TransportMode;
import dev.hearsay.node.text.HostPort;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes how a member's traffic is protected, and warns if other machines can join without a secret. */
final class Protection {
    private static final Logger log = LoggerFactory.getLogger(Protection.class);

    private Protection() {}

    static String describe(NodeSettings settings) {
        List<String> layers = new ArrayList<>();
        if (settings.credentials != null) {
            layers.add(settings.transport == TransportMode.MIXED ? "optional TLS" : "TLS");
        }
        if (settings.wire.keyring() != null) {
            layers.add(settings.wire.verifyIncoming() ? "gossip key" : "optional gossip key");
        }
        return "transport: " + settings.transport.name().toLowerCase(Locale.ROOT) + "; encryption: "
                + (layers.isEmpty() ? "none" : String.join(" and ", layers));
    }

    static void warnIfOpen(NodeSettings settings, InetSocketAddress bound) {
        if (settings.credentials == null
                && settings.wire.keyring() == null
                && !bound.getAddress().isLoopbackAddress()) {
            log.warn(
                    "member '{}' listens on {} without a key or TLS. Anyone who can reach that port can join the cluster, read and change its data, and send it messages."
                            + " Set 'encrypt' to a key from 'hearsay keygen', or set 'bind' to 127.0.0.1 if all members run on this machine",
                    settings.name,
                    HostPort.of(bound));
        }
    }
}
