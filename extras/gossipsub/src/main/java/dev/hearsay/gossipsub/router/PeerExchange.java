package dev.hearsay.gossipsub.router;

import dev.hearsay.gossipsub.DropReason;
import java.util.ArrayList;
import java.util.List;

/**
 * Suggests other peers in a PRUNE, and decides whose suggestions to believe.
 *
 * <p>A seed announces no topics. Otherwise publishers would hand it messages that it can neither validate nor forward,
 * and take them for sent. So nobody grafts a seed, and it answers a subscription as it would answer a GRAFT.
 */
final class PeerExchange {
    private final Context context;
    private final Neighbors neighbors;

    PeerExchange(Context context, Neighbors neighbors) {
        this.context = context;
        this.neighbors = neighbors;
    }

    /** Returns other subscribers for a neighbor that finds no room in the mesh. */
    List<Rpc.PeerInfo> suggest(Link to) {
        if (!to.peer.isWellBehaved()) {
            return List.of();
        }
        if (to.peer.offers >= Limits.MAX_OFFERS) {
            context.drop(DropReason.EXCHANGE_LIMIT);
            return List.of();
        }
        to.peer.offers++;
        List<Link> others = Context.filter(to.topic.subscribers, link -> link != to && isSuggestible(link));
        List<Rpc.PeerInfo> peers = new ArrayList<>();
        for (Link link : context.choose(others, Limits.MAX_EXCHANGED_PEERS)) {
            peers.add(new Rpc.PeerInfo(link.peer.id, link.peer.record));
        }
        to.suggested = peers.size();
        return peers;
    }

    /** Returns how many of a topic's subscribers can be suggested. */
    static int suggestible(Topic topic) {
        return Context.filter(topic.subscribers, PeerExchange::isSuggestible).size();
    }

    /** Returns whether a seed should write to a subscriber: it knows more peers than it has named, or has waited. */
    static boolean isDue(Link link, int suggestible) {
        int others = others(link, suggestible);
        return (others > link.suggested || (others > 0 && !link.backingOff))
                && link.peer.offers < Limits.MAX_OFFERS
                && link.peer.isWellBehaved()
                && link.peer.contact.version() != Version.V1_0;
    }

    /** Returns how many peers an offer to this subscriber would name. */
    static int others(Link link, int suggestible) {
        return Math.min(Limits.MAX_EXCHANGED_PEERS, suggestible - (isSuggestible(link) ? 1 : 0));
    }

    /** Without a DHT, a peer's id is useless unless its addresses come with it. */
    private static boolean isSuggestible(Link link) {
        return link.peer.record != null && link.peer.score >= 0;
    }

    void onSuggested(Neighbor from, Rpc.Prune prune) {
        if (prune.peers().isEmpty()) {
            return;
        }
        boolean named = from.contact.role() != Contact.Role.ORDINARY;
        if (named ? !from.isDirect() && !from.isWellBehaved() : from.score < Scores.EXCHANGE_THRESHOLD) {
            context.drop(DropReason.UNTRUSTED_EXCHANGE);
            return;
        }
        List<Rpc.PeerInfo> fresh = Context.filter(
                prune.peers(), peer -> !peer.id().equals(context.self) && neighbors.connected(peer.id()) == null);
        if (fresh.size() > Limits.MAX_EXCHANGED_PEERS) {
            context.drop(DropReason.EXCHANGE_LIMIT);
        }
        if (!fresh.isEmpty()) {
            context.out.offered(from.id, prune.topic(), context.choose(fresh, Limits.MAX_EXCHANGED_PEERS));
        }
    }
}
