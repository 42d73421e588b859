package dev.hearsay.gossipsub.node;

import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The peers that this one has learned of. A flood of addresses pushes out only peers that have never answered or have
 * stopped answering. Belongs to the loop.
 */
final class AddressBook {
    static final int MAX_PEERS = 256;
    static final int MAX_ADDRESSES = 4;

    /** A peer that has never answered is forgotten after this many rounds of its addresses. */
    static final int MAX_FAILURES = 4;

    private final Map<PeerId, Target> entries = new LinkedHashMap<>();

    /** Saved addresses that this run does not use. They stay in the file. */
    private final Set<Multiaddr> aside = new LinkedHashSet<>();

    /** Adds an address of an earlier run, which has a peer id. */
    void restore(Multiaddr address, long now) {
        PeerId id = address.peerId().orElseThrow();
        Target known = entries.get(id);
        List<Multiaddr> addresses = new ArrayList<>(known == null ? List.of() : known.addresses);
        addresses.add(address);
        Target entry = put(id, 0, addresses, now);
        if (entry != null) {
            entry.proven = true;
        }
        if (entry == null || !entry.addresses.contains(address)) {
            setAside(address);
        }
    }

    void setAside(Multiaddr address) {
        aside.add(address);
    }

    /** Notes a peer's addresses, unless newer ones are known. Returns null if there is no room. */
    @Nullable Target put(PeerId id, long sequence, List<Multiaddr> addresses, long now) {
        List<Multiaddr> kept = toDial(id, addresses);
        Target known = entries.get(id);
        if (known != null && Long.compareUnsigned(sequence, known.sequence) < 0) {
            return known;
        }
        if (known != null && known.addresses.equals(kept)) {
            if (sequence != known.sequence) {
                // The peer has restarted.
                known.reset(now);
            }
            known.sequence = sequence;
            return known;
        }
        if (known == null && entries.size() >= MAX_PEERS && !evict()) {
            return null;
        }
        Target entry = new Target(kept, now);
        entry.sequence = sequence;
        entries.put(id, entry);
        return entry;
    }

    /** Returns the addresses of a peer that are tried. */
    static List<Multiaddr> toDial(PeerId id, List<Multiaddr> addresses) {
        return addresses.stream()
                .map(address -> address.withPeerId(id))
                .distinct()
                .limit(MAX_ADDRESSES)
                .toList();
    }

    @Nullable Target get(PeerId id) {
        return entries.get(id);
    }

    /** Forgets a peer whose dials have failed, if it has never answered. Others stay: this machine may be offline. */
    void review(Target entry) {
        if (!entry.proven && entry.failures >= MAX_FAILURES) {
            entries.remove(entry.id, entry);
        }
    }

    List<Target> all() {
        return new ArrayList<>(entries.values());
    }

    int size() {
        return entries.size();
    }

    /** Returns the addresses of the peers that have answered, and those that were set aside. */
    List<Multiaddr> toSave() {
        Set<Multiaddr> all = new LinkedHashSet<>();
        entries.values().stream().filter(entry -> entry.proven).forEach(entry -> all.addAll(entry.addresses));
        all.addAll(aside);
        return List.copyOf(all);
    }

    private boolean evict() {
        for (Target entry : entries.values()) {
            if (!entry.proven || entry.failures >= MAX_FAILURES) {
                return entries.remove(entry.id, entry);
            }
        }
        return false;
    }
}
