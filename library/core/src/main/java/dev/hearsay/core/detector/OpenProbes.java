package dev.hearsay.core.detector;

import dev.hearsay.core.Address;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The probes in flight, by the number of their ping. */
final class OpenProbes {
    /**
     * Most probes out of turn in flight; further members wait for their turn. When hundreds die at once, each node
     * checks some of them and hears of the rest. A guess.
     */
    static final int MAX_DOUBTS = 32;

    /** The oldest first. There is usually one or none, so a search is cheaper than a map. */
    private final List<Probe> probes = new ArrayList<>(1);

    private final Counters counters;
    private int doubts;

    OpenProbes(Counters counters) {
        this.counters = counters;
    }

    /** Adds a probe. Returns false for a probe out of turn that is redundant or has no room. */
    boolean begin(Probe probe) {
        if (isDoubt(probe)) {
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
        probes.add(probe);
        return true;
    }

    /** Returns whether the probe counts towards {@link #MAX_DOUBTS}. Rounds and roll calls have their own bounds. */
    private static boolean isDoubt(Probe probe) {
        return probe.reason == Probe.Reason.DOUBT || probe.reason == Probe.Reason.REMINDER;
    }

    /** Returns the probe whose ping had that number; null if it has ended, or was none of ours. */
    @Nullable Probe find(int number) {
        for (Probe probe : probes) {
            if (probe.number == number) {
                return probe;
            }
        }
        return null;
    }

    /** Removes and returns the probe with that number; null if there is none. */
    @Nullable Probe end(int number) {
        Probe probe = find(number);
        if (probe != null) {
            probes.remove(probe);
            doubts -= isDoubt(probe) ? 1 : 0;
        }
        return probe;
    }

    /**
     * Returns the oldest probe of a member at that address whose helpers have not been asked yet; null if there is
     * none.
     */
    @Nullable Probe unaskedAt(Address address) {
        for (Probe probe : probes) {
            boolean asks = probe.reason != Probe.Reason.REMINDER && !probe.helpersAsked;
            if (asks && probe.target.address().equals(address)) {
                return probe;
            }
        }
        return null;
    }

    /** Returns a new set with the names of the members whose regular probe is in flight. */
    Set<String> turns() {
        Set<String> names = new HashSet<>();
        for (Probe probe : probes) {
            if (probe.reason == Probe.Reason.ROUND) {
                names.add(probe.target.name());
            }
        }
        return names;
    }

    /**
     * Returns whether an equally thorough probe of the member is in flight. A reminder is a single ping, so it must not
     * block the last probe before a verdict.
     */
    private boolean redundant(Probe next) {
        for (Probe probe : probes) {
            boolean asThorough = probe.reason == Probe.Reason.DOUBT || probe.reason == next.reason;
            if (asThorough && probe.target.name().equals(next.target.name())) {
                return true;
            }
        }
        return false;
    }
}
