package dev.hearsay.core.state;

import dev.hearsay.core.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What this node says of itself. The entry with the empty key says which process is the member now: facts of another writer are an earlier
 * incarnation's, and count no more. Facts hold for a lease, which the node renews while it lives; so those of members that are gone end by
 * themselves, everywhere at the same time.
 */
final class OwnFacts {
    /** Most facts of a member, and most subscriptions to topics beside them. */
    static final int MOST = 1024;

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

    OwnFacts(String self, StateContext context) {
        this.self = self;
        this.table = context.table();
        this.replica = context.replica();
        this.leaseMillis = context.config().leaseNanos() / NANOS_PER_MILLI;
    }

    /** The entries that a write makes; {@link #wrote} follows, if they are taken. */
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
        if (!facts.containsKey(key) && (isSubscription(key) ? subscriptions : facts.size() - subscriptions) == MOST) {
            throw new IllegalArgumentException("this member has " + MOST + " facts: there may be no more");
        }
        if (!told) {
            entries.add(boot(mutator));
        }
        entries.add(mutator.value(id, value, leaseMillis));
        return entries;
    }

    /** A write has been taken: from now on it is renewed, or no more. */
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

    /** What is to be written again because the lease is half over, or the clock was set back since; as a rule nothing. */
    List<Entry> renewal(DeltaMutator mutator) {
        boolean due = Math.abs(mutator.wallMillis() - renewedAt) >= leaseMillis / 2;
        return told && due ? all(mutator) : List.of();
    }

    /** A fact has come. What to write against it, if somebody else wrote it in this member's name: an earlier incarnation, as a rule. */
    List<Entry> answer(Entry foreign, DeltaMutator mutator) {
        if (!foreign.id().collection().equals(self)
                || foreign.writer() == replica
                || !foreign.holds(mutator.wallMillis())) {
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

    private List<Entry> all(DeltaMutator mutator) {
        renewedAt = mutator.wallMillis();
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
