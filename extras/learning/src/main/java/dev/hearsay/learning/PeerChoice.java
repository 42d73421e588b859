package dev.hearsay.learning;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.StateView;
import dev.hearsay.api.internal.LocalState;
import dev.hearsay.learning.HeldVersions.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses whose offers a call merges: random members that are alive and announce the same layout. Thread-safe.
 *
 * <p>Two kinds of member are passed over. If a trainer dies and its agent lives on, its last offer would pull everybody back to that
 * point for ever, so one version is merged only a few times, unless its trainer has made the closing call.
 * If this member cannot reach another that the rest can, each pull would cost
 * a timeout, so the other sits out more calls after each failure.
 */
final class PeerChoice {
    private static final Logger log = LoggerFactory.getLogger(PeerChoice.class);

    /** The fewest among which the median is not an extreme. */
    static final int PEERS = 3;

    /** A guess: enough for a slow trainer to count. */
    static final int MAX_REPEATS = 3;

    /** After n failures in a row, a member sits out 2^(n-1) - 1 calls, which is at most 31. */
    private static final int MAX_DOUBLINGS = 5;

    /** How many members that were passed over a result explains. */
    private static final int MAX_EXPLAINED = 8;

    /** Trainers do not start at the same moment, so the first calls may well find nobody. */
    private static final int LONELY_CALLS = 3;

    /** Some member is the last in every run, so this share of its calls may find the others finished. A guess. */
    private static final int HARMLESS_LATE_PERCENT = 10;

    static final String OTHER_LAYOUT = "its tensors have other names, types or shapes";

    private final Cluster cluster;
    private final String model;
    private final Map<String, History> histories = new HashMap<>();
    private long calls;
    private long lonelyCalls;
    private long lateCalls;
    private boolean warnedAlone;

    /** The members to pull from, and why others were passed over. */
    record Chosen(List<Offer> peers, SortedMap<String, String> skipped) {}

    private static final class History {
        /** The version that was merged last, and how often. */
        long version;

        int repeats;

        /** What the member had announced at the last merge. */
        long announced;

        /** What it had announced when it was last chosen. */
        long chosen;

        int failures;
        long restsUntilCall;
        boolean warned;
    }

    PeerChoice(Cluster cluster, String model) {
        this.cluster = cluster;
        this.model = model;
    }

    synchronized Chosen choose(Version own) {
        calls++;
        String self = cluster.self().name();
        List<String> members = new ArrayList<>();
        Set<String> known = new HashSet<>();
        for (ClusterMember member : cluster.members()) {
            known.add(member.name());
            if (member.status() != ClusterMember.Status.ALIVE) {
                forgive(member.name());
            } else if (!member.name().equals(self)) {
                members.add(member.name());
            }
        }
        histories.keySet().retainAll(known);
        SplittableRandom random = new SplittableRandom(new SplittableRandom(own.id()).nextLong() + self.hashCode());
        StateView view = LocalState.of(cluster).snapshot();
        Chosen chosen = new Chosen(new ArrayList<>(), new TreeMap<>());
        Offer unlike = null;
        for (int i = 0; i < members.size() && chosen.peers.size() < PEERS; i++) {
            Collections.swap(members, i, random.nextInt(i, members.size()));
            Offer offer = Facts.offer(view, members.get(i), model);
            String objection = offer == null ? null : objection(offer, own);
            if (offer != null && objection == null) {
                chosen.peers.add(offer);
                history(offer.member()).chosen = offer.version;
            } else if (offer != null && objection != null && chosen.skipped.size() < MAX_EXPLAINED) {
                chosen.skipped.put(offer.member(), objection);
                unlike = offer.layout == own.layout().hash() || isResting(offer.member()) ? unlike : offer;
            }
        }
        if (chosen.peers.isEmpty() && unlike != null) {
            // Probably a mistake. The member's refusal tells which tensor differs.
            chosen.skipped.remove(unlike.member());
            chosen.peers.add(unlike);
        }
        return chosen;
    }

    private @Nullable String objection(Offer offer, Version own) {
        History history = histories.get(offer.member());
        if (offer.layout != own.layout().hash()) {
            return OTHER_LAYOUT;
        }
        if (offer.placeholder) {
            return "it has not posted since it started";
        }
        // The announcement can lag behind the version that was pulled.
        if (history != null
                && offer.stage() == Stage.TRAINING
                && history.repeats >= MAX_REPEATS
                && (offer.version == history.version || offer.version == history.announced)) {
            return "its model has been merged " + MAX_REPEATS + " times and has not changed";
        }
        return isResting(offer.member()) ? "it did not answer the last pulls" : null;
    }

    /** A member that is not alive is not chosen anyway, and need not rest when it is back. */
    private void forgive(String member) {
        History history = histories.get(member);
        if (history != null) {
            history.failures = 0;
            history.restsUntilCall = 0;
        }
    }

    private boolean isResting(String member) {
        History history = histories.get(member);
        return history != null && calls < history.restsUntilCall;
    }

    synchronized void onMerged(String member, long version) {
        History history = history(member);
        history.repeats = history.version == version ? history.repeats + 1 : 1;
        history.version = version;
        history.announced = history.chosen;
        history.failures = 0;
        history.warned = false;
    }

    /** Returns a warning if several calls in a row have merged no member that trains, and logs the first. */
    synchronized @Nullable String onCallEnded(List<Offer> merged, SortedMap<String, String> skipped) {
        boolean late = !merged.isEmpty() && merged.stream().noneMatch(offer -> offer.stage() == Stage.TRAINING);
        lonelyCalls = merged.isEmpty() ? lonelyCalls + 1 : 0;
        lateCalls = late ? lateCalls + 1 : 0;
        String warning = late ? lateWarning() : lonelyWarning(skipped);
        if (warning != null && !warnedAlone) {
            log.warn("Training alone: {}", warning);
        }
        warnedAlone = warning != null;
        return warning;
    }

    private @Nullable String lateWarning() {
        if (lateCalls < LONELY_CALLS || lateCalls * 100 <= calls * HARMLESS_LATE_PERCENT) {
            return null;
        }
        return "model '" + model + "' has merged only finished members for " + LONELY_CALLS + " calls or more, and"
                + " their models hold it back. Make all trainers wait for a late one with the min of start, and for a"
                + " slow one with pace";
    }

    private @Nullable String lonelyWarning(SortedMap<String, String> skipped) {
        if (lonelyCalls < LONELY_CALLS) {
            return null;
        }
        boolean alone = cluster.members().stream()
                        .filter(member -> member.status().live())
                        .count()
                < 2;
        String absence =
                alone ? "this member is alone in its cluster" : "no other live member offers a model of this name";
        return "model '" + model + "' has merged nobody for " + LONELY_CALLS + " calls or more: "
                + (skipped.isEmpty() ? absence : Merge.describe(skipped));
    }

    synchronized void onNoAnswer(String member) {
        History history = history(member);
        history.restsUntilCall = calls + (1L << history.failures);
        history.failures = Math.min(history.failures + 1, MAX_DOUBLINGS);
    }

    /** Logs an offer that cannot be used, once until the member has a good one again. */
    synchronized void onRefused(String member, String cause) {
        History history = history(member);
        if (!history.warned) {
            history.warned = true;
            log.warn("Not merging model '{}' of member '{}': {}", model, Tensor.printable(member), cause);
        }
    }

    private History history(String member) {
        return histories.computeIfAbsent(member, absent -> new History());
    }
}
