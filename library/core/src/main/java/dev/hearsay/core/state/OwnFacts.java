package dev.hearsay.core.state;

import dev.hearsay.core.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the facts that this node publishes about itself.
 *
 * <p>The entry with the empty key names the process that is the member at present. Facts of any other writer come from
 * an earlier process, and are ignored. Facts have a lease, which the node renews while it runs. So the facts of a
 * member that is gone expire everywhere at the same time.
 */
final class OwnFacts {
    /** The limit on a member's facts. Its subscriptions to topics have the same limit again. */
    static final int MAX_FACTS = 1024;

    /** Subscriptions are counted apart: their callers have no future that a refusal could fail. */
    private static final String SUBSCRIPTION = "hearsay.topic/";

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final String self;
    private final StateTable table;
    private final long replica;
    private final long leaseMillis;
    private final SortedMap<Bytes, Bytes> facts = new TreeMap<>(EntryId::compare);
    private int subscriptions;
    private boolean told;
    private long renewedAt;
    private boolean ahead;

    OwnFacts(String self, StateContext context) {
        this.self = self;
        this.table = context.table();
        this.replica = context.replica();
        this.leaseMillis = context.config().leaseNanos() / NANOS_PER_MILLI;
    }

    /** Returns the entries for a write. The caller calls {@link #wrote} if it accepts them. */
    List<Entry> entries(Write.Fact write, DeltaMutator mutator) {
        Bytes key = write.key();
        if (key.length() == 0) {
            throw new IllegalArgumentException(
                    "key of a fact is empty: must have 1 to " + EntryId.MAX_KEY_BYTES + " bytes");
        }
        EntryId id = DeltaMutator.id(StateKind.FACT, self, key, 0);
        @Nullable Bytes value = write.value();
        List<Entry> entries = new ArrayList<>();
        if (value == null) {
            Entry known = facts.containsKey(key) ? table.find(id) : null;
            return known == null ? entries : List.of(mutator.end(known));
        }
        if (!facts.containsKey(key)
                && (isSubscription(key) ? subscriptions : facts.size() - subscriptions) == MAX_FACTS) {
            throw new IllegalArgumentException("this member has " + MAX_FACTS + " facts: there may be no more");
        }
        if (!told) {
            entries.add(boot(mutator));
        }
        entries.add(mutator.value(id, value, leaseMillis));
        return entries;
    }

    /** Records an accepted write, so that the fact is renewed or, if it was removed, no longer renewed. */
    void wrote(Write.Fact write, long wallMillis) {
        @Nullable Bytes value = write.value();
        int before = facts.size();
        if (value == null) {
            facts.remove(write.key());
        } else {
            tells(wallMillis);
            facts.put(write.key(), value);
        }
        subscriptions += isSubscription(write.key()) ? facts.size() - before : 0;
    }

    private static boolean isSubscription(Bytes key) {
        return key.text().startsWith(SUBSCRIPTION);
    }

    private void tells(long wallMillis) {
        renewedAt = told ? renewedAt : wallMillis;
        told = true;
    }

    /**
     * Notes that the clock was set back. A fact keeps a stamp after {@code latest} if a member whose clock was ahead too
     * has confirmed it, and all others refuse it.
     */
    void onRestamped(long latest) {
        ahead = Views.collection(table.entries(), StateKind.FACT, self).stream()
                .anyMatch(fact -> fact.stamp() > latest && !fact.deleted());
    }

    /**
     * Returns all facts to be written again if half the lease is over, the clock was set back as far, or one is stamped
     * ahead; otherwise none.
     */
    List<Entry> renewal(DeltaMutator mutator) {
        boolean due = ahead || Math.abs(mutator.wallMillis() - renewedAt) >= leaseMillis / 2;
        return told && due ? all(mutator) : List.of();
    }

    /**
     * Returns the entries that override a fact which another process, usually an earlier one, wrote in this member's
     * name. A deleted or expired fact needs an answer only if it hides one that this process publishes. A fact that
     * this process has removed can return after a wrong clock, and is removed again.
     */
    List<Entry> answer(Entry foreign, DeltaMutator mutator) {
        if (foreign.writer() == replica
                && !foreign.deleted()
                && !publishes(foreign.id().key())) {
            return List.of(mutator.end(foreign));
        }
        if (!isForeign(foreign)
                || !(foreign.holds(mutator.wallMillis())
                        || publishes(foreign.id().key()))) {
            return List.of();
        }
        List<Entry> entries = new ArrayList<>();
        if (foreign.id().key().length() == 0 || facts.containsKey(foreign.id().key())) {
            entries.addAll(all(mutator));
        } else {
            entries.add(mutator.end(foreign));
            if (!told) {
                entries.add(boot(mutator));
                tells(mutator.wallMillis());
            }
        }
        return entries;
    }

    private boolean publishes(Bytes key) {
        return key.length() == 0 ? told : facts.containsKey(key);
    }

    /** Returns whether this is a fact that another process wrote in this member's name. */
    boolean isForeign(Entry entry) {
        return entry.id().kind() == StateKind.FACT && entry.id().collection().equals(self) && entry.writer() != replica;
    }

    private List<Entry> all(DeltaMutator mutator) {
        renewedAt = mutator.wallMillis();
        ahead = false;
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
