package dev.hearsay.core.state.merge;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.FactVisibility;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Write;
import dev.hearsay.core.state.table.StateTable;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the facts that this node publishes about itself.
 *
 * <p>The entry with the empty key names the process that is the member at present. Facts of any other writer come from
 * an earlier process, and are deleted, except for {@linkplain FactVisibility wills}.
 * Facts have a lease, which the node renews while it runs. So the facts of a
 * member that is gone expire everywhere at the same time.
 */
public final class OwnFacts {
    /** A member's facts are counted in groups, so that none takes the room of another. */
    enum Group {
        /** Enough for a fact about each connected user. A renewal writes all of them in one turn. */
        APPLICATION(32_768, "per-member values"),
        /** Those of services, caches and Hearsay's other capabilities. */
        HEARSAY(1024, "services and other per-member values whose keys begin with 'hearsay.'"),
        /** Their callers have no future that a refusal could fail. */
        SUBSCRIPTIONS(StateKind.MAX_SUBSCRIPTION_FACTS, "subscriptions to topics");

        private final int most;
        private final String text;

        Group(int most, String text) {
            this.most = most;
            this.text = text;
        }

        static Group of(Bytes key) {
            String name = key.text();
            if (name.startsWith(StateKind.SUBSCRIPTION_PREFIX)) {
                return SUBSCRIPTIONS;
            }
            return name.isEmpty() || name.startsWith("hearsay.") ? HEARSAY : APPLICATION;
        }
    }

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final String self;
    private final StateTable table;
    private final HybridClock clock;
    private final long replica;
    private final long leaseMillis;
    private final SortedMap<Bytes, Bytes> facts = new TreeMap<>(EntryId::compare);
    private final Map<Group, Integer> counts = new EnumMap<>(Group.class);
    private boolean told;
    private long renewedAt;
    /** The {@link HybridClock#steps} at the last renewal. */
    private int steps;

    public OwnFacts(String self, StateContext context) {
        this.self = self;
        this.clock = context.clock();
        this.table = context.table();
        this.replica = context.replica();
        this.leaseMillis = context.config().leaseNanos() / NANOS_PER_MILLI;
    }

    /** Returns the entries for a write. The caller calls {@link #wrote} if it accepts them. */
    public List<Entry> entries(Write.Fact write, DeltaMutator mutator) {
        Bytes key = write.key();
        if (key.length() == 0) {
            throw new IllegalArgumentException(
                    "key of a per-member value is empty: must have 1 to " + EntryId.MAX_KEY_BYTES + " bytes");
        }
        EntryId id = DeltaMutator.id(StateKind.FACT, self, key, 0);
        @Nullable Bytes value = write.value();
        List<Entry> entries = new ArrayList<>();
        if (value == null) {
            Entry known = facts.containsKey(key) ? table.find(id) : null;
            return known == null ? entries : List.of(mutator.end(known));
        }
        Group group = Group.of(key);
        if (!facts.containsKey(key) && counts.getOrDefault(group, 0) == group.most) {
            throw new IllegalArgumentException(
                    "this member has " + group.most + " " + group.text + ": there may be no more");
        }
        if (!told) {
            entries.add(boot(mutator));
        }
        entries.add(mutator.value(id, value, leaseMillis));
        return entries;
    }

    /** Records an accepted write, so that the fact is renewed or, if it was removed, no longer renewed. */
    public void wrote(Write.Fact write, long wallMillis) {
        @Nullable Bytes value = write.value();
        int before = facts.size();
        if (value == null) {
            facts.remove(write.key());
        } else {
            tells(wallMillis);
            facts.put(write.key(), value);
        }
        counts.merge(Group.of(write.key()), facts.size() - before, Integer::sum);
    }

    /** Returns whether the fact with that key is a subscription. */
    public static boolean isSubscription(Bytes key) {
        return Group.of(key) == Group.SUBSCRIPTIONS;
    }

    private void tells(long wallMillis) {
        if (!told) {
            renewedAt = wallMillis;
            steps = clock.steps();
        }
        told = true;
    }

    /** Returns all facts to be written again if half the lease is over or the time has jumped; otherwise none. */
    public List<Entry> renewal(DeltaMutator mutator) {
        boolean due = steps != clock.steps() || Math.abs(mutator.latestMillis() - renewedAt) >= leaseMillis / 2;
        return told && due ? all(mutator) : List.of();
    }

    /**
     * Returns the entries that override a fact which another process, usually an earlier one, wrote in this member's
     * name. A deleted fact needs an answer only if it hides one that this process publishes. An expired one may still
     * hold by the clocks of others.
     */
    public List<Entry> answer(Entry foreign, DeltaMutator mutator) {
        if (!isForeign(foreign) || (foreign.deleted() && !publishes(foreign.id().key()))) {
            return List.of();
        }
        List<Entry> entries = new ArrayList<>();
        if (foreign.id().key().length() == 0 || facts.containsKey(foreign.id().key())) {
            entries.addAll(all(mutator));
        } else if (FactVisibility.isWill(foreign)) {
            Entry boot = table.find(EntryId.first(StateKind.FACT, self));
            if (boot == null || !FactVisibility.counts(foreign, boot)) {
                entries.add(boot(mutator).withFloor(foreign.height() + 1));
                tells(mutator.latestMillis());
            }
        } else {
            entries.add(mutator.end(foreign));
            if (!told) {
                entries.add(boot(mutator));
                tells(mutator.latestMillis());
            }
        }
        return entries;
    }

    private boolean publishes(Bytes key) {
        return key.length() == 0 ? told : facts.containsKey(key);
    }

    /** Returns whether this is a fact that another process wrote in this member's name. */
    private boolean isForeign(Entry entry) {
        return entry.id().kind() == StateKind.FACT && entry.id().collection().equals(self) && entry.writer() != replica;
    }

    private List<Entry> all(DeltaMutator mutator) {
        renewedAt = mutator.latestMillis();
        steps = clock.steps();
        told = true;
        List<Entry> entries = new ArrayList<>();
        entries.add(boot(mutator));
        facts.forEach((key, value) ->
                entries.add(mutator.value(new EntryId(StateKind.FACT, self, key, 0), value, leaseMillis)));
        return entries;
    }

    private Entry boot(DeltaMutator mutator) {
        return mutator.value(EntryId.first(StateKind.FACT, self), Bytes.EMPTY, leaseMillis);
    }
}
