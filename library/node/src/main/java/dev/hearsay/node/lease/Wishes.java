package dev.hearsay.node.lease;

import dev.hearsay.node.lease.ClaimTable.Entry;
import dev.hearsay.node.lease.LeaseMessage.Held;
import dev.hearsay.node.lease.LeaseMessage.Want;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The names that members wait to claim, this one included. A waiter lets an earlier wish go first by its own choice. No vote
 * depends on a wish, so one that is lost or stale only changes the order.
 */
final class Wishes {
    /** What a member waits for. */
    record Wish(String member, Want want) {
        static final Comparator<Wish> ORDER =
                Comparator.<Wish>comparingLong(wish -> wish.want.ticket()).thenComparing(Wish::member);
    }

    private final ClaimTable claims;

    /** Wishes overlap as claims do, so the same kind of table finds them. */
    private final ClaimTable table = new ClaimTable();

    Wishes(ClaimTable claims) {
        this.claims = claims;
    }

    /** Returns how many names the wishes have together. */
    int size() {
        return table.size();
    }

    void put(String member, Want want) {
        table.put(new Entry(member, new Held(want.id(), want.ticket(), want.graceMillis(), want.names())));
    }

    /** Removes a wish and returns it, or null if there is none. */
    @Nullable Want remove(String member, long id) {
        Entry entry = table.remove(member, id);
        return entry == null ? null : want(entry);
    }

    List<Want> of(String member) {
        return table.of(member).stream().map(Wishes::want).toList();
    }

    /** Returns the wishes that overlap the names, the earliest first. */
    List<Wish> overlapping(List<String> names) {
        return table.size() == 0
                ? List.of()
                : table.overlapping(names)
                        .map(entry -> new Wish(entry.member(), want(entry)))
                        .distinct()
                        .sorted(Wish.ORDER)
                        .toList();
    }

    /** Returns another member's wish that is earlier, overlaps, and could be granted now; or null. */
    @Nullable Wish aheadOf(Wish own) {
        return overlapping(own.want.names()).stream()
                .filter(other -> !other.member.equals(own.member) && Wish.ORDER.compare(other, own) < 0)
                .filter(other -> !claims.isTakenFor(other.member, other.want.names()))
                .findFirst()
                .orElse(null);
    }

    private static Want want(Entry entry) {
        Held wish = entry.claim();
        return new Want(wish.attempt(), wish.token(), wish.agreed(), wish.names());
    }
}
