package dev.hearsay.gossipsub.node;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Contact;
import dev.hearsay.gossipsub.router.Limits;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.wire.PeerQuery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Answers {@link PeerQuery}, so that any peer can serve as a seed. It names neighbors, and guests that a full seed has
 * sent away: two subscribers of a small topic may never be there at the same time. Belongs to the loop.
 */
final class Directory {
    /** Longer than a guest stays away. */
    private static final long KEEP_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** Topics for which former guests are kept. The one that was added to least recently goes first. */
    private static final int MAX_TOPICS = 10_000;

    /** Former guests of one topic. The oldest goes first. */
    private static final int MAX_GUESTS = 4;

    /** Answers to one neighbor in a second. Further questions are refused. */
    private static final int MAX_ANSWERS = 4;

    private record Guest(Rpc.PeerInfo info, long leftAt) {}

    private final Context context;
    private final Discovery discovery;
    private final Map<String, List<Guest>> former = new LinkedHashMap<>();
    private final Map<PeerId, Integer> answers = new HashMap<>();

    Directory(Context context, Discovery discovery) {
        this.context = context;
        this.discovery = discovery;
    }

    /** Call this once a second. */
    void tick() {
        answers.clear();
    }

    /** Keeps the address of a guest that is about to be sent away. */
    void remember(Neighbor neighbor) {
        if (!isSuggestible(neighbor)) {
            return;
        }
        Guest guest = new Guest(new Rpc.PeerInfo(neighbor.id, neighbor.record), context.host.now());
        for (String topic : context.router.topicsOf(neighbor.id)) {
            List<Guest> guests = Objects.requireNonNullElseGet(former.remove(topic), ArrayList::new);
            guests.removeIf(each -> each.info.id().equals(neighbor.id));
            if (guests.size() == MAX_GUESTS) {
                guests.remove(0);
            }
            guests.add(guest);
            former.put(topic, guests);
            if (former.size() > MAX_TOPICS) {
                former.remove(former.keySet().iterator().next());
                context.router.count(DropReason.EXCHANGE_LIMIT);
            }
        }
    }

    void answer(PeerId asker, Bytes question, Reply<Bytes> answer) {
        if (!context.router.isWellBehaved(asker)) {
            refuse(answer, DropReason.LOW_SCORE);
        } else if (answers.merge(asker, 1, Integer::sum) > MAX_ANSWERS) {
            refuse(answer, DropReason.EXCHANGE_LIMIT);
        } else {
            try {
                answer.done(PeerQuery.answer(PeerQuery.readQuestion(question).stream()
                        .map(topic -> new Rpc.Prune(topic, subscribers(topic, asker), 0))
                        .toList()));
            } catch (IOException e) {
                refuse(answer, DropReason.MALFORMED);
            }
        }
    }

    private void refuse(Reply<Bytes> answer, DropReason reason) {
        context.router.count(reason);
        answer.failed("the question is refused");
    }

    private List<Rpc.PeerInfo> subscribers(String topic, PeerId asker) {
        List<Rpc.PeerInfo> peers = new ArrayList<>();
        for (PeerId id : context.router.subscribers(topic)) {
            Neighbor neighbor = context.neighbors.get(id);
            if (neighbor != null && !id.equals(asker) && isSuggestible(neighbor)) {
                peers.add(new Rpc.PeerInfo(id, neighbor.record));
            }
        }
        for (Guest guest : former.getOrDefault(topic, List.of())) {
            PeerId id = guest.info.id();
            if (context.host.now() - guest.leftAt < KEEP_NANOS
                    && !context.neighbors.containsKey(id)
                    && !context.bans.contains(id)) {
                peers.add(guest.info);
            }
        }
        return context.choose(peers, Limits.MAX_EXCHANGED_PEERS);
    }

    /** A direct peer may be hiding behind this one. */
    private boolean isSuggestible(Neighbor neighbor) {
        return discovery.role(neighbor.id) != Contact.Role.DIRECT
                && neighbor.record != null
                && neighbor.record.length() <= Limits.MAX_RECORD_BYTES
                && context.router.score(neighbor.id) >= 0;
    }
}
