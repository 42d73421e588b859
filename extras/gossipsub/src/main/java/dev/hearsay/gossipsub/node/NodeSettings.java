package dev.hearsay.gossipsub.node;

import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.router.RouterConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The checked settings of a peer.
 *
 * @param host for its driver
 * @param router for its router
 * @param actsAsSeed whether it joins no topics
 * @param meshTarget how many subscribers it wants for each topic
 * @param seeds whom it asks for addresses
 * @param dnsSeeds where it looks up further seeds
 * @param direct to whom it stays connected
 * @param allowed the networks in which it dials learned addresses; null if the seeds decide
 * @param file where it saves its address book
 * @param saved what that file held at the start
 */
record NodeSettings(
        HostSettings host,
        RouterConfig router,
        boolean actsAsSeed,
        int meshTarget,
        List<Multiaddr> seeds,
        List<DnsAddr> dnsSeeds,
        List<Multiaddr> direct,
        @Nullable List<String> allowed,
        @Nullable AddressFile file,
        List<Multiaddr> saved) {}
