package dev.hearsay.core.detector;

import dev.hearsay.core.Address;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The probes in flight, by the number of their ping. */
final class Probes {
    /**
     * Most members probed because of doubt at the same time; a further one waits for its turn in the round. When hundreds
     * die at once, each node checks some of them and hears of the rest.
     */
    static final int MAX_DOUBTS = 32;

    /** The oldest, which leads to the others. There is usually one or none, so a search is cheaper than a map. */
    private @Nullable Probe first;

    private final Counters counters;
    private int doubts;

    Probes(Counters counters) {
        this.counters = counters;
    }

    /** False if there is no room, or if the member is being probed because of doubt already: then there is no such probe. */
    boolean begin(Probe probe) {
        if (probe.reason() != Probe.Reason.ROUND) {
            if (redundant(probe)) {
                return false;
            }
            if (doubts >= MAX_DOUBTS) {
                counters.count(Counter.VERIFICATIONS_DROPPED);
                return false;
            }
            doubts++;
            counters.count(Counter.VERIFICATIONS);
        } else {
            counters.count(Counter.PROBES);
        }
        Probe last = before(null);
        if (last == null) {
            first = probe;
        } else {
            last.next = probe;
        }
        return true;
    }

    /** The one that began before that probe, or the last for null; null if there is none. */
    @SuppressWarnings("ReferenceEquality") // Each probe is one object.
    private @Nullable Probe before(@Nullable Probe probe) {
        Probe before = null;
        for (Probe each = first; each != null && each != probe; each = each.next) {
            before = each;
        }
        return before;
    }

    /** The probe whose ping had that number; null if it has ended, or was none of ours. */
    @Nullable Probe find(int number) {
        for (Probe probe = first; probe != null; probe = probe.next) {
            if (probe.number() == number) {
                return probe;
            }
        }
        return null;
    }

    /** Takes the probe with that number out; null if there is none. */
    @Nullable Probe end(int number) {
        Probe probe = find(number);
        if (probe == null) {
            return null;
        }
        Probe before = before(probe);
        if (before == null) {
            first = probe.next;
        } else {
            before.next = probe.next;
        }
        if (probe.reason() != Probe.Reason.ROUND) {
            doubts--;
        }
        return probe;
    }

    /** The oldest probe of a member at that address whose helpers have not been asked yet; null if there is none. */
    @Nullable Probe unaskedAt(Address address) {
        for (Probe probe = first; probe != null; probe = probe.next) {
            boolean asks = probe.reason() != Probe.Reason.REMINDER && !probe.helpersAsked();
            if (asks && probe.target().address().equals(address)) {
                return probe;
            }
        }
        return null;
    }

    /** The names of the members whose turn it was, and who still have time to answer; the caller's own. */
    Set<String> turns() {
        Set<String> names = new HashSet<>();
        for (Probe probe = first; probe != null; probe = probe.next) {
            if (probe.reason() == Probe.Reason.ROUND) {
                names.add(probe.target().name());
            }
        }
        return names;
    }

    /** A reminder is a single ping. It must not take the place of the last probe before a verdict, which follows within its time. */
    private boolean redundant(Probe next) {
        for (Probe probe = first; probe != null; probe = probe.next) {
            boolean asThorough = probe.reason() == Probe.Reason.DOUBT || probe.reason() == next.reason();
            if (asThorough && probe.target().name().equals(next.target().name())) {
                return true;
            }
        }
        return false;
    }
}
