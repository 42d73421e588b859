package dev.hearsay.node.partition;

import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.node.partition.Inventory.Item;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The moves between this node and single members: the offers that it expects, and when it gave copies away. */
final class Moves {
    /** How long an owner waits for an offer before it asks everybody: news, a handshake and a request across an ocean. */
    private static final long OFFER_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * How long a starting owner in a large map waits before its first survey, for each member. A peer refuses an asker that it
     * has yet to put into its map, which takes up to the pause between two maps. By then, most holders have made their offers.
     */
    private static final long ENTRY_NANOS_PER_MEMBER = 2 * LivePartitions.PAUSE_NANOS_PER_MEMBER;

    private record Expected(String member, long until) {}

    private final Map<Integer, Expected> expected = new LinkedHashMap<>();
    private final Map<Integer, Long> givenAt = new LinkedHashMap<>();

    /** When the first survey may begin; null while the map has been so small that a survey is cheap. */
    private @Nullable Long firstSurveyAt;

    /** Expects an offer of each partition that the member has gained from another. */
    void follow(String self, PartitionMap before, PartitionMap after, long now) {
        if (firstSurveyAt == null && after.members().size() > Questions.MAX_IN_FLIGHT) {
            firstSurveyAt = now + ENTRY_NANOS_PER_MEMBER * after.members().size();
        }
        if (before.version() == after.version() || before.members().isEmpty()) {
            return;
        }
        expected.values().removeIf(each -> each.until - now <= 0);
        for (int partition : after.ownedBy(self)) {
            if (!before.owns(self, partition)) {
                expected.put(partition, new Expected(before.ownersOf(partition).get(0), now + OFFER_NANOS));
            }
        }
    }

    /** Returns how much longer to wait for an offer; 0 if none is expected. */
    long waitNanos(int partition, HandoffPeers peers, long now) {
        if (firstSurveyAt != null && firstSurveyAt - now > 0) {
            return firstSurveyAt - now;
        }
        Expected offer = expected.get(partition);
        return offer == null || !peers.isRunning(offer.member) || peers.is(offer.member, HandoffPeers.State.ABSENT)
                ? 0
                : Math.max(0, offer.until - now);
    }

    void onGiven(int partition, long now) {
        givenAt.put(partition, now);
    }

    /** Returns the value for {@link Inventory#unmovedNanos}. */
    long unmovedNanos(List<Item> items, long now) {
        return items.stream()
                .map(item -> givenAt.get(item.partition()))
                .mapToLong(at -> at == null ? Long.MAX_VALUE : now - at)
                .reduce(Long.MAX_VALUE, Math::min);
    }

    void inherit(Moves earlier) {
        givenAt.putAll(earlier.givenAt);
    }
}
