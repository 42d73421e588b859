package dev.hearsay.core.state.merge;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.PnCount;
import dev.hearsay.core.state.RestorePlan;
import dev.hearsay.core.state.Share;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.core.state.Write;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns an application's write into entries: the deltas of the shared types. It only advances the clock, and leaves the
 * table alone.
 */
public final class DeltaMutator {
    /** Keeps the expiry within the range of a stamp. */
    private static final long MAX_TTL_MILLIS = HybridClock.MAX_MILLIS / 2;

    private final StateContext context;
    private final Merging merging;
    private final OwnShares shares;
    private final long now;
    private final long wallMillis;

    public DeltaMutator(StateContext context, Merging merging, OwnShares shares, long now) {
        this.shares = shares;
        this.merging = merging;
        this.context = context;
        this.now = now;
        this.wallMillis = context.clock().wallMillis(now);
    }

    /**
     * Returns the entries that a write puts into the table; none if it changes nothing.
     *
     * @throws IllegalArgumentException above a limit
     */
    public List<Entry> entries(Write write) {
        return switch (write) {
            case Write.MapPut put -> {
                EntryId id = id(StateKind.MAP, put.map(), put.key(), 0);
                yield List.of(value(id, put.value(), put.ttlMillis()));
            }
            case Write.MapRemove remove -> {
                EntryId id = id(StateKind.MAP, remove.map(), remove.key(), 0);
                Entry known = context.table().find(id);
                boolean needed = remove.evenIfAbsent() || (known != null && known.holds(wallMillis));
                yield needed ? List.of(end(version(id, 0, Bytes.EMPTY))) : List.of();
            }
            case Write.SetAdd add -> List.of(added(add));
            case Write.SetRemove remove -> deletions(id(StateKind.SET, remove.set(), remove.element(), 0), 0);
            case Write.CounterAdd add -> {
                // The search for the counter's shares copies its name.
                checkName(StateKind.COUNTER, add.counter());
                yield add.ttlMillis() == 0 ? counted(add) : prolonging(add);
            }
            case Write.RegisterSet set -> {
                EntryId id = id(StateKind.REGISTER, set.register(), Bytes.EMPTY, context.replica());
                List<Entry> entries = deletions(id, context.replica());
                entries.add(value(id, set.value(), set.ttlMillis()));
                yield entries;
            }
            case Write.RegisterReplace replace -> replaced(replace);
            case Write.Delete delete -> deleted(delete.version());
            case Write.Restore restore -> restored(restore);
            case Write.RegisterClear clear -> deletions(id(StateKind.REGISTER, clear.register(), Bytes.EMPTY, 0), 0);
            case Write.Fact _ -> throw new IllegalArgumentException("a per-member value is written by its owner");
        };
    }

    /** A value of this process that the writer has not read keeps its entry, and the new value takes the next owner number. */
    private List<Entry> replaced(Write.RegisterReplace replace) {
        EntryId id = id(StateKind.REGISTER, replace.register(), Bytes.EMPTY, context.replica());
        for (Entry own = findLive(id); own != null && !replace.read().contains(own.writeId()); own = findLive(id)) {
            // The number stays odd, and so is never 0.
            id = new EntryId(id.kind(), id.collection(), id.key(), id.owner() + 2);
        }
        List<Entry> entries = new ArrayList<>();
        for (Entry known : Views.collection(context.table().entries(), id.kind(), id.collection())) {
            if (known.holds(wallMillis)
                    && replace.read().contains(known.writeId())
                    && !known.id().equals(id)) {
                entries.add(end(known));
            }
        }
        entries.add(value(id, replace.value(), replace.ttlMillis()));
        return entries;
    }

    private List<Entry> deleted(Entry version) {
        if (!version.holds(wallMillis)) {
            return List.of();
        }
        if (context.table().contains(version.hash())
                || (version.hidesUntil() != Entry.FOREVER
                        && context.table().contains(version.pinned().hash()))) {
            return List.of(end(version));
        }
        Entry later = Share.of(version) == null ? null : context.table().find(version.id());
        Entry rest = later == null ? null : Shares.join(later, end(version));
        return rest == null ? List.of() : List.of(rest);
    }

    private List<Entry> restored(Write.Restore restore) {
        RestorePlan plan = RestorePlan.of(context.table().entries(), restore, wallMillis);
        List<Entry> entries = new ArrayList<>();
        for (Entry known : plan.ended()) {
            entries.add(end(known));
        }
        for (Entry saved : plan.written()) {
            entries.add(rewritten(saved, restore));
        }
        return entries;
    }

    private Entry rewritten(Entry saved, Write.Restore restore) {
        Entry known = saved.id().kind() == StateKind.COUNTER ? context.table().find(saved.id()) : null;
        Share share = continuable(known);
        if (known != null && share != null) {
            Share restored = RestorePlan.restored(share, known, saved, restore);
            boolean later = known.deleted() || restored.total().isAheadOf(share.total());
            return restored.in(known.successor(later ? saved.expires() : known.expires()));
        }
        Entry version = version(saved.id(), saved.expires(), saved.value());
        // A series of its own keeps the versions that have ended from being taken for later ones.
        return known == null || known.holds(wallMillis)
                ? version
                : Share.begunBy(version, PnCount.of(saved.value()), true).in(version);
    }

    /** Returns the share on which the next version can build. A clear leaves one, but an expiry does not. */
    private @Nullable Share continuable(@Nullable Entry known) {
        return known != null && (known.deleted() || known.holds(wallMillis)) ? Share.of(known) : null;
    }

    private Entry added(Write.SetAdd add) {
        EntryId own = id(StateKind.SET, add.set(), add.element(), shares.owner());
        Entry inherited = add.ttlMillis() != 0 || findLive(own) != null ? null : shares.findInherited(own);
        return value(inherited == null ? own : inherited.id(), Bytes.EMPTY, add.ttlMillis());
    }

    /** Adds, and gives all of the counter's shares that expire one end, so that no partial sum remains. */
    private List<Entry> prolonging(Write.CounterAdd add) {
        checkValue(Bytes.EMPTY, add.ttlMillis(), context.config());
        List<Entry> others = new ArrayList<>();
        long owner = shares.ownerIn(add.counter(), wallMillis);
        long end = 0;
        for (Entry known : Views.collection(context.table().entries(), StateKind.COUNTER, add.counter())) {
            if (known.holds(wallMillis) && known.expires() != 0 && known.id().owner() != owner) {
                others.add(known);
                end = Math.max(end, known.expires());
            }
        }
        long wanted = wallMillis + add.ttlMillis();
        if (end < wanted) {
            // A later end rewrites every share. Rounding it up makes that rare, and lets concurrent writers agree.
            long step = others.isEmpty() ? 1 : Long.highestOneBit(Math.max(1, add.ttlMillis() / 16));
            end = (wanted + step - 1) / step * step;
        }
        long ttlMillis = Math.min(end - wallMillis, MAX_TTL_MILLIS);
        List<Entry> entries = new ArrayList<>(counted(new Write.CounterAdd(add.counter(), add.amount(), ttlMillis)));
        for (Entry other : others) {
            if (other.expires() < end && other.intact()) {
                entries.add(Shares.prolonged(other, end));
            }
        }
        return entries;
    }

    private List<Entry> counted(Write.CounterAdd add) {
        EntryId own = id(StateKind.COUNTER, add.counter(), Bytes.EMPTY, shares.ownerIn(add.counter(), wallMillis));
        Entry inherited = findLive(own) == null ? shares.findInherited(own) : null;
        if (inherited == null) {
            return List.of(plus(own, add.amount(), add.ttlMillis()));
        }
        if (add.ttlMillis() == 0) {
            return List.of(plus(inherited.id(), add.amount(), 0));
        }
        // A time to live covers all that this process has counted, and nothing that earlier processes have.
        long moved = shares.ownCount(inherited);
        Entry expiring = plus(own, moved + add.amount(), add.ttlMillis());
        return moved == 0 ? List.of(expiring) : List.of(expiring, plus(inherited.id(), -moved, 0));
    }

    private Entry plus(EntryId id, long amount, long ttlMillis) {
        Entry known = context.table().find(id);
        PnCount count = PnCount.of(known != null && known.holds(wallMillis) ? known.value() : Bytes.EMPTY)
                .plus(amount);
        Entry version = value(id, count.bytes(), ttlMillis);
        Share before = continuable(known);
        Share next = before == null ? null : before.plus(amount);
        return (next == null ? Share.begunBy(version, count, known != null) : next).in(version);
    }

    private @Nullable Entry findLive(EntryId id) {
        Entry known = context.table().find(id);
        return known != null && known.holds(wallMillis) ? known : null;
    }

    /**
     * Returns tombstones for all entries under the key of {@code id}, except that of the owner {@code spared} (0 for
     * none).
     */
    private List<Entry> deletions(EntryId id, long spared) {
        List<Entry> entries = new ArrayList<>();
        for (Entry known : Views.key(context.table().entries(), id.kind(), id.collection(), id.key())) {
            if (known.holds(wallMillis) && (spared == 0 || known.id().owner() != spared)) {
                entries.add(end(known));
            }
        }
        return entries;
    }

    /** Returns a tombstone for a version. It is dated after that version, unlike those that 0.2 makes up. */
    public Entry end(Entry known) {
        long when = Math.max(stamp(), HybridClock.at(latestMillis()));
        Entry tombstone = known.deletedAt(Math.max(when, known.stamp() + 1), context.replica());
        Share share = Share.of(known);
        return share == null ? tombstone : share.clear().in(tombstone);
    }

    private long stamp() {
        return context.clock().next(now);
    }

    /** See {@link HybridClock#latestMillis}. */
    long latestMillis() {
        return context.clock().latestMillis(now);
    }

    /** Returns a new version written by this node, after checking its size and time to live. */
    Entry value(EntryId id, Bytes value, long ttlMillis) {
        checkValue(value, ttlMillis, context.config());
        long from = id.kind() == StateKind.FACT ? latestMillis() : wallMillis;
        return version(id, ttlMillis == 0 ? 0 : from + ttlMillis, value);
    }

    /** Throws {@link IllegalArgumentException} if a put is above a limit, as writing it would. Any thread. */
    public static void check(Write.MapPut put, StateConfig config) {
        id(StateKind.MAP, put.map(), put.key(), 0);
        checkValue(put.value(), put.ttlMillis(), config);
    }

    /** Throws {@link IllegalArgumentException} if no collection can have that name. Any thread. */
    public static void checkName(int kind, String collection) {
        id(kind, collection, Bytes.EMPTY, 0);
    }

    private static void checkValue(Bytes value, long ttlMillis, StateConfig config) {
        int most = config.maxValueBytes();
        if (value.length() > most) {
            throw new IllegalArgumentException("value has " + value.length() + " bytes: must be at most " + most
                    + " (maxValueBytes of the shared state)");
        }
        if (ttlMillis < 0 || ttlMillis > MAX_TTL_MILLIS) {
            throw new IllegalArgumentException(
                    "time to live of " + ttlMillis + " ms: must be 0, for none, to " + MAX_TTL_MILLIS);
        }
    }

    private Entry version(EntryId id, long expires, Bytes value) {
        return merging.rank(Entry.of(id, stamp(), context.replica(), expires, value));
    }

    /** Returns an id, after checking its name and key. It copies neither before that, because they may have any length. */
    static EntryId id(int kind, String collection, Bytes key, long owner) {
        long bytes = 0;
        for (int at = 0; at < collection.length(); ) {
            int point = collection.codePointAt(at);
            // Other members would receive a name that does not match the hash.
            if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
                throw new IllegalArgumentException(
                        "name of a " + StateKind.text(kind) + " has half a surrogate pair, which UTF-8 cannot encode");
            }
            bytes += point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
            at += Character.charCount(point);
        }
        if (bytes == 0 || bytes > EntryId.MAX_COLLECTION_BYTES || collection.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("name of a " + StateKind.text(kind) + " has " + bytes
                    + " bytes: must be 1 to " + EntryId.MAX_COLLECTION_BYTES + " of UTF-8, none of them zero");
        }
        if (key.length() > EntryId.MAX_KEY_BYTES) {
            throw new IllegalArgumentException((kind == StateKind.SET ? "element" : "key") + " has " + key.length()
                    + " bytes: must be at most " + EntryId.MAX_KEY_BYTES);
        }
        return new EntryId(kind, collection, key, owner);
    }
}
