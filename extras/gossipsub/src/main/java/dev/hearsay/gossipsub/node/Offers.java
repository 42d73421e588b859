package dev.hearsay.gossipsub.node;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.router.Limits;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.wire.PeerQuery;
import dev.hearsay.gossipsub.wire.PeerRecord;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks for addresses, and turns those that are offered into {@link Target}s that may be dialed. Belongs to the loop. */
final class Offers {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Names that are looked up for one peer. */
    private static final int MAX_NAMES = 2;

    private final Context context;
    private final Signing signing;
    private final DialRule rule;
    private final AddressBook book;
    private final Names names;
    private final BiConsumer<String, Target> learned;
    private @Nullable Multiaddr refused;

    /** {@code learned} gets each usable peer, with the topic for which it was offered. */
    Offers(Context context, Signing signing, DialRule rule, AddressBook book, BiConsumer<String, Target> learned) {
        this.context = context;
        this.signing = signing;
        this.rule = rule;
        this.book = book;
        this.learned = learned;
        names = new Names(context);
    }

    /** Asks a neighbor's {@link Directory}. A question that fails is not repeated: the topics come due again. */
    void ask(Neighbor source, List<String> topics) {
        context.host.request(
                source.id,
                PeerQuery.PROTOCOL,
                PeerQuery.question(topics),
                TIMEOUT_NANOS,
                Reply.of(
                        answer -> {
                            try {
                                for (Rpc.Prune offer : PeerQuery.readAnswer(answer)) {
                                    take(source, offer.topic(), offer.peers());
                                }
                            } catch (IOException e) {
                                context.router.count(DropReason.MALFORMED);
                            }
                        },
                        cause -> {}));
    }

    /** Takes the addresses that a seed or a well-scored neighbor has offered. */
    void take(Neighbor source, String topic, List<Rpc.PeerInfo> peers) {
        for (Rpc.PeerInfo peer : peers.subList(0, Math.min(peers.size(), Limits.MAX_EXCHANGED_PEERS))) {
            Bytes envelope = peer.record();
            if (envelope != null && !peer.id().equals(context.self) && !context.neighbors.containsKey(peer.id())) {
                signing.open(peer.id(), envelope, record -> resolve(source, topic, record));
            }
        }
    }

    void refuse(Multiaddr address) {
        refused = address;
        context.router.count(DropReason.ADDRESS_NOT_ALLOWED);
    }

    void diagnose(StringBuilder text) {
        if (refused != null) {
            text.append("; ").append(refused).append(" is not in an allowed network");
        }
    }

    private void resolve(Neighbor source, String topic, PeerRecord record) {
        List<Multiaddr> named = record.addresses().stream()
                .filter(Multiaddr::isName)
                .limit(MAX_NAMES)
                .toList();
        List<Multiaddr> addresses = record.addresses().stream()
                .filter(each -> !each.isName() || named.contains(each))
                .toList();
        Consumer<List<Multiaddr>> check = found -> {
            List<Multiaddr> allowed = found.stream()
                    .filter(each -> rule.allows(each, source.address))
                    .toList();
            if (!allowed.isEmpty()) {
                learned.accept(topic, remember(record, allowed));
            } else if (!found.isEmpty()) {
                refuse(found.get(0));
            }
        };
        if (rule.allowsNone()) {
            check.accept(addresses);
        } else {
            names.resolve(addresses, check);
        }
    }

    /** A book that is full of good peers must not keep a topic from its only subscriber. */
    private Target remember(PeerRecord record, List<Multiaddr> addresses) {
        long now = context.host.now();
        Target entry = book.put(record.peer(), record.seq(), addresses, now);
        return entry != null ? entry : new Target(AddressBook.toDial(record.peer(), addresses), now);
    }
}
