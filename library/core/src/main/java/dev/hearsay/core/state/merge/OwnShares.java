package dev.hearsay.core.state.merge;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.PnCount;
import dev.hearsay.core.state.Share;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.core.state.table.StateTable;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Knows to which <i>shares</i>, the entries of counters and sets, this process may add.
 *
 * <p>A share has one writer at a time, or one addition would overwrite another. A process that leaves lists the hashes of its
 * shares' last versions in a <i>ticket</i>, and one later process continues those shares instead of creating its own.
 *
 * <p>A ticket names versions, not ids. So a share that has yet to arrive, comes from an old state file, or was cleared or
 * imported since does not match, and the process creates a share. library/core/design/counters.md has the whole argument.
 */
public final class OwnShares {
    /** A ticket names at most so many shares, which is 8 MiB. Further shares are not continued. */
    public static final int MAX_TICKET_SHARES = 1 << 20;

    /** The distance between the owners of two epochs. {@link #release} uses the numbers in between. */
    private static final int EPOCH_STEP = 1 << 8;

    /** An inherited share: the hash of this process's last version, and what earlier processes had counted. */
    private record Continued(long hash, long inheritedCount) {}

    private final StateTable table;

    /** At most one for each hash of the ticket. */
    private final Map<EntryId, Continued> continued = new LinkedHashMap<>();

    private long owner;

    /** Rises whenever another member may lose touch with this one. */
    private long epoch;

    /** Sorted. */
    private long[] ticket = {};

    public OwnShares(StateContext context) {
        this.table = context.table();
        this.owner = context.replica();
    }

    /** Returns the owner in the ids of the shares that this process creates. */
    long owner() {
        return owner;
    }

    /** Notes that this process has been paused, or that another member has fallen silent. */
    public void onSilence() {
        epoch++;
    }

    /**
     * Returns the owner of the counter's share to which this process adds. A share that has expired here may have been renewed
     * beyond a split, and a new version would replace those counts. So after a silence, a new share gets a new id.
     */
    long ownerIn(String counter, long wallMillis) {
        if (epoch == 0) {
            return owner;
        }
        long latest = -1;
        for (Entry share : Views.collection(table.entries(), StateKind.COUNTER, counter)) {
            if (isOwn(share) && share.holds(wallMillis)) {
                latest = Math.max(latest, share.id().owner() - owner);
            }
        }
        return owner + (latest < 0 ? epoch * EPOCH_STEP : latest);
    }

    private boolean isOwn(Entry share) {
        long distance = share.id().owner() - owner;
        return distance >= 0 && distance <= epoch * EPOCH_STEP && distance % EPOCH_STEP == 0;
    }

    /** Returns the inherited share under the key of that id; null if this process may continue none. */
    @Nullable Entry findInherited(EntryId id) {
        if (hasTicket()) {
            for (Entry share : Views.key(table.entries(), id.kind(), id.collection(), id.key())) {
                if (isInherited(share) && share.intact()) {
                    return share;
                }
            }
        }
        return null;
    }

    private boolean isInherited(Entry share) {
        Continued last = continued.get(share.id());
        return last == null ? Arrays.binarySearch(ticket, share.hash()) >= 0 : last.hash == share.hash();
    }

    /** Returns how much of an inherited share this process has counted. */
    long ownCount(Entry share) {
        Continued last = continued.get(share.id());
        return last == null ? 0 : PnCount.of(share.value()).value() - last.inheritedCount;
    }

    /** Notes an accepted addition to a counter or set, before the table has it. */
    public void onAdded(Entry version) {
        // An addition that expires may also prolong other processes' shares, which stay theirs.
        if (!isOwn(version) && version.expires() == 0) {
            Entry before = Objects.requireNonNull(table.find(version.id()));
            long inherited = PnCount.of(before.value()).value() - ownCount(before);
            continued.put(before.id(), new Continued(version.hash(), inherited));
        }
    }

    /** Returns whether this process has adopted a ticket. */
    public boolean hasTicket() {
        return ticket.length > 0;
    }

    /** Takes a ticket, which no other process may ever adopt. */
    public void adopt(long[] hashes) {
        ticket = hashes.clone();
        Arrays.sort(ticket);
    }

    /** Gives up all shares, and returns the ticket for those that never expire. A later addition creates a share. */
    public long[] release() {
        long[] hashes = table
                .entries()
                .subMap(EntryId.first(StateKind.SET, ""), true, EntryId.first(StateKind.COUNTER + 1, ""), false)
                .values()
                .stream()
                .filter(share -> isOwn(share) || isInherited(share))
                .filter(OwnShares::canBePassedOn)
                .limit(MAX_TICKET_SHARES)
                .mapToLong(Entry::hash)
                .toArray();
        // The number stays odd, and so is never 0.
        owner += 2;
        ticket = new long[0];
        continued.clear();
        return hashes;
    }

    /** A backup may have a greater count for a share that was cleared, and an import could then hide later processes' counts. */
    private static boolean canBePassedOn(Entry version) {
        Share share = Share.of(version);
        return !version.deleted()
                && version.expires() == 0
                && (version.id().kind() == StateKind.SET || (share != null && share.isWhole()));
    }
}
