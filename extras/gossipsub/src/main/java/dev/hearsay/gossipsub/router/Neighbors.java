package dev.hearsay.gossipsub.router;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The connected peers, and those whose score is retained so that reconnecting does not clear it. */
final class Neighbors {
    /** As long as penalties take to fade to 1/e. */
    private static final long RETAIN_NANOS = 600 * Context.SECOND;

    private final Context context;
    private final Map<Bytes, Neighbor> connected = new LinkedHashMap<>();
    private final Map<PeerId, Neighbor> retained = new LinkedHashMap<>();
    private final Map<String, List<Neighbor>> peersAtAddress = new HashMap<>();

    Neighbors(Context context) {
        this.context = context;
    }

    Collection<Neighbor> all() {
        return connected.values();
    }

    @Nullable Neighbor connected(PeerId id) {
        return connected(id.bytes());
    }

    /** Looks up an id as a message names its author: in bytes that need not be a valid id. */
    @Nullable Neighbor connected(Bytes id) {
        return connected.get(id);
    }

    @Nullable Neighbor known(PeerId id) {
        Neighbor peer = connected(id);
        return peer != null ? peer : retained.get(id);
    }

    Collection<Neighbor> retained() {
        return retained.values();
    }

    int retainedCount() {
        return retained.size();
    }

    /** Returns the connected peers at this neighbor's address, oldest first; none if it is exempt or disconnected. */
    List<Neighbor> sharingAddressWith(Neighbor peer) {
        String ip = peer.contact.ip();
        return ip == null || !peer.connected ? List.of() : peersAtAddress.getOrDefault(ip, List.of());
    }

    Neighbor add(Contact contact) {
        Neighbor peer = retained.remove(contact.id());
        if (peer == null) {
            peer = new Neighbor(contact);
        }
        peer.contact = contact;
        peer.connected = true;
        connected.put(peer.id.bytes(), peer);
        if (contact.ip() != null) {
            peersAtAddress
                    .computeIfAbsent(contact.ip(), ip -> new ArrayList<>())
                    .add(peer);
        }
        return peer;
    }

    void remove(Neighbor peer) {
        connected.remove(peer.id.bytes());
        List<Neighbor> sharing = peersAtAddress.get(peer.contact.ip());
        if (sharing != null && sharing.remove(peer) && sharing.isEmpty()) {
            peersAtAddress.remove(peer.contact.ip());
        }
        peer.connected = false;
        peer.disconnectedAt = context.now;
        peer.record = null;
        peer.likelyFormat = null;
        peer.declined.clear();
        peer.promises.clear();
        retained.put(peer.id, peer);
        if (retained.size() > context.config.bounds.retainedPeers()) {
            retained.remove(retained.keySet().iterator().next());
            context.drop(DropReason.RETAINED_FULL);
        }
    }

    void expire() {
        Iterator<Neighbor> oldest = retained.values().iterator();
        while (oldest.hasNext() && context.now - oldest.next().disconnectedAt >= RETAIN_NANOS) {
            oldest.remove();
        }
    }
}
