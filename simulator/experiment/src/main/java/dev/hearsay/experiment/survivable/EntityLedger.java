package dev.hearsay.experiment.survivable;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** The part of the {@link Ledger} for entities. A process is given by the index of its machine. */
final class EntityLedger {
    private static final class Lot {
        /** The processes that have loaded the lot, and not dropped it. */
        final Set<Integer> copies = new TreeSet<>();

        final Set<Integer> runningHandlers = new TreeSet<>();
        final Set<Long> acknowledgedVersions = new HashSet<>();
    }

    private final BiConsumer<Integer, String> fail;
    private final boolean mayHaveTwoOwners;
    private final Map<String, Lot> lots = new TreeMap<>();
    private final Set<Long> handledBids = new HashSet<>();

    EntityLedger(Script script, BiConsumer<Integer, String> fail) {
        this.fail = fail;
        this.mayHaveTwoOwners = script.waives(Exclusion.LONG_OUTAGE);
    }

    private Lot lot(String key) {
        return lots.computeIfAbsent(key, absent -> new Lot());
    }

    void onLoaded(int process, String key) {
        for (int other : lot(key).copies) {
            if (other == process || !mayHaveTwoOwners) {
                fail.accept(process, "an entity is loaded twice: n" + other + " has not dropped " + key);
            }
        }
        lot(key).copies.add(process);
    }

    void onDropped(int process, String key) {
        if (lot(key).runningHandlers.contains(process)) {
            fail.accept(process, "an entity is dropped while its handler runs: " + key);
        }
        if (!lot(key).copies.remove(process)) {
            fail.accept(process, "an entity is dropped twice: " + key);
        }
    }

    void onHandlerBegun(int process, String key, long bid, long version, long storedVersion) {
        if (!handledBids.add(bid)) {
            fail.accept(process, "a request to an entity runs twice: " + key);
        }
        if (!lot(key).copies.contains(process)) {
            fail.accept(process, "a handler gets an entity that was dropped: " + key);
        }
        if (!lot(key).runningHandlers.add(process)) {
            fail.accept(process, "two handlers of an entity overlap: " + key);
        }
        if (version > storedVersion || (version < storedVersion && !mayHaveTwoOwners)) {
            fail.accept(
                    process,
                    "a handler gets a wrong entity: " + key + " has " + version + " instead of " + storedVersion);
        }
    }

    void onHandlerEnded(int process, String key) {
        lot(key).runningHandlers.remove(process);
    }

    void onAcknowledged(int process, String key, long version) {
        if (!lot(key).acknowledgedVersions.add(version)) {
            fail.accept(process, "an acknowledged bid is lost: two have the version " + version + " of " + key);
        }
    }

    void onKilled(int process) {
        for (Lot lot : lots.values()) {
            lot.copies.remove(process);
            lot.runningHandlers.remove(process);
        }
    }

    void onStopped(int process) {
        if (lots.values().stream().anyMatch(lot -> lot.copies.contains(process))) {
            fail.accept(process, "the process has ended without onDrop");
        }
    }
}
