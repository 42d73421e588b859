package dev.hearsay.node.arrival;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.node.arrival.Status.Kind;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.SeedOutcome;
import dev.hearsay.node.state.NodeSharedState;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a member from searching to ready. It <em>joins</em> by catching up with a ready member. If it finds none, and
 * neither it nor a member that it has met may still find one, it merges their states and <em>founds</em> the pool. A refusal
 * shows that a pool exists, so it rules founding out. On the loop.
 */
final class Search {
    /** How long other members' joins can delay founding. It is longer than a silent seed takes. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** After so long without progress, further members are asked for the state. A guess. */
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** After so long without progress, a fetch from other founders is given up. A guess that leaves room to resume it several times. */
    private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** How long a stalled seed can delay founding. It has a limit, because a program that is no member may have the port. */
    private static final long STALLED_SEED_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** The pause between surveys is a thirty-second of the search so far, within these bounds. */
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Logger log = LoggerFactory.getLogger(Search.class);

    private final FeatureContext context;
    private final NodeLoop loop;
    private final NodeLifecycle lifecycle;
    private final NodeSharedState state;
    private final Joins joins;
    private final Survey survey;
    private final RecentRefusals recentRefusals = new RecentRefusals();
    private final CatchUp fromReady;
    private final CatchUp fromFounders;
    private final Subscription waiting;
    private final long began;
    private long joiningAt;
    private long searchingAt;
    private Kind own = Kind.JOINING;
    private boolean over;

    /** Whether a seed has refused this member, or it has met newcomers and no ready member. Any thread. */
    private volatile boolean apart;

    Search(FeatureContext context, Joins joins) {
        this.context = context;
        this.loop = context.loop();
        this.lifecycle = context.lifecycle();
        this.state = context.feature(NodeSharedState.class);
        this.joins = joins;
        this.survey = new Survey(context, this::step);
        this.fromReady = new CatchUp(context, this::step);
        this.fromFounders = new CatchUp(context, this::step);
        this.waiting = EarlierReleases.announceWaiting(context);
        this.began = loop.nanoTime();
        this.joiningAt = began;
        this.searchingAt = began;
        loop.schedule(this::tick, MIN_PAUSE_NANOS);
    }

    Kind status() {
        return own;
    }

    boolean isOver() {
        return over;
    }

    boolean isApart() {
        return apart;
    }

    private void tick() {
        step();
        if (!over) {
            if (!fromReady.isRunning() || isIdleFor(SLOW_NANOS)) {
                survey.askAgain();
            }
            loop.schedule(
                    this::tick, Math.max(MIN_PAUSE_NANOS, Math.min((loop.nanoTime() - began) / 32, MAX_PAUSE_NANOS)));
        }
    }

    /** Decides anew from all that is known. */
    void step() {
        if (over) {
            return;
        }
        if (!lifecycle.phase().arriving()) {
            end();
            return;
        }
        List<SeedOutcome> seeds = joins.outcomes();
        survey.update(seeds);
        if (fromReady.isAnyDone()) {
            lifecycle.join();
            end();
        } else if (survey.has(Kind.READY) || fromReady.isRunning()) {
            fetchFromReady();
        } else {
            survey.askNew(joins.underWay());
            foundOrWait(seeds);
        }
    }

    private void fetchFromReady() {
        own = Kind.JOINING;
        enterFetching();
        boolean slow = isIdleFor(SLOW_NANOS);
        if (slow) {
            survey.askNew(joins.underWay());
        }
        for (String member : survey.members(Kind.READY)) {
            if (slow || !fromReady.isRunning()) {
                fromReady.begin(member);
            }
        }
    }

    private void foundOrWait(List<SeedOutcome> seeds) {
        List<SeedOutcome> refusals =
                lifecycle.heedsRefusals() ? recentRefusals.update(seeds, loop.nanoTime()) : List.of();
        Kind before = own;
        own = refusals.isEmpty() ? unrefusedStatus() : Kind.REFUSED;
        if (own == Kind.STALLED && before != own) {
            log.warn(
                    "node '{}' waits up to two minutes for a seed that accepts connections but does not answer{}",
                    context.name(),
                    describe(seeds));
        }
        boolean stalled = own == Kind.STALLED || (heedsStalledSeeds() && survey.has(Kind.STALLED));
        if (stalled || (own == Kind.JOINING && !lifecycle.hasWait())) {
            joiningAt = loop.nanoTime();
        }
        if (own == Kind.REFUSED) {
            reportRefusal(
                    refusals.get(0).kind().subject(),
                    SeedOutcome.toResult(refusals).failures());
        } else if (survey.has(Kind.REFUSED) && lifecycle.heedsRefusals()) {
            reportRefusal("peers", String.join(", ", survey.members(Kind.REFUSED)));
        } else if (own != Kind.FOUNDING || stalled || awaitsOthers(seeds)) {
            loop.conditions().clear(ConditionKind.JOIN_REFUSED);
            apart = !survey.starting().isEmpty();
            lifecycle.arrive(Phase.SEARCHING, NodeLifecycle.SEARCHES + describe(seeds), "");
        } else if (survey.members().stream().allMatch(fromFounders::isDone)) {
            found();
        } else {
            enterFetching();
            survey.members().forEach(fromFounders::begin);
            foundIfStalled();
        }
    }

    private Kind unrefusedStatus() {
        if (heedsStalledSeeds() && joins.hasStalledSeed()) {
            return Kind.STALLED;
        }
        return isJoining() ? Kind.JOINING : lifecycle.isWaiting() ? Kind.WAITING : Kind.FOUNDING;
    }

    /** Single joins may follow each other without end, as through a snapshot's members, so a wait bounds them. */
    private boolean isJoining() {
        boolean waitIsOver = lifecycle.hasWait() && !lifecycle.isWaiting();
        return lifecycle.isHeld() || (waitIsOver ? joins.inFirstRound() : joins.underWay());
    }

    /** Such a seed may have the only copy of the state, and a rollout would stop it as soon as this member is ready. */
    private boolean heedsStalledSeeds() {
        return lifecycle.heedsRefusals() && loop.nanoTime() - began < STALLED_SEED_NANOS;
    }

    /** A member that has reached none of its seeds, and has no wait of its own, shares the wait of those that found it. */
    private boolean awaitsOthers(List<SeedOutcome> seeds) {
        boolean sharesWait = !lifecycle.hasWait()
                && seeds.stream().allMatch(seed -> seed.kind().unanswered());
        return (sharesWait && survey.has(Kind.WAITING))
                || (loop.nanoTime() - joiningAt < PATIENCE_NANOS && (!survey.isComplete() || survey.has(Kind.JOINING)));
    }

    /** Counts the seeds that are starting and absent, and names a stalled one, for a person. */
    private String describe(List<SeedOutcome> seeds) {
        List<String> starting = survey.starting();
        List<SeedOutcome.Kind> kinds = seeds.stream()
                .map(seed -> starting.contains(seed.result().address()) ? SeedOutcome.Kind.STARTING : seed.kind())
                .toList();
        int first = kinds.indexOf(SeedOutcome.Kind.STALLED);
        String stalled = first < 0
                ? ""
                : Collections.frequency(kinds, SeedOutcome.Kind.STALLED) + " stalled ["
                        + seeds.get(first).result().address() + "], ";
        String counts = kinds.isEmpty()
                ? ""
                : " (seeds: " + Collections.frequency(kinds, SeedOutcome.Kind.STARTING) + " starting, " + stalled
                        + Collections.frequency(kinds, SeedOutcome.Kind.ABSENT) + " absent)";
        return first < 0 && survey.has(Kind.STALLED)
                ? counts + "; a seed of " + survey.members(Kind.STALLED).get(0) + " is stalled"
                : counts;
    }

    private void reportRefusal(String subject, String detail) {
        String reason = "the cluster refuses this member's " + subject + " (" + detail + ")";
        loop.conditions()
                .raise(
                        ConditionKind.JOIN_REFUSED,
                        "it is not ready, because " + reason,
                        "give it the cluster's key, certificates and transport. To start apart from that cluster, set join_wait"
                                + " or hearsay.join-timeout to 0, or call Lifecycle.ignoreRefusals");
        apart = true;
        lifecycle.arrive(Phase.SEARCHING, reason, subject);
    }

    private void enterFetching() {
        if (lifecycle.phase() == Phase.SEARCHING) {
            searchingAt = loop.nanoTime();
        }
        apart = false;
        loop.conditions().clear(ConditionKind.JOIN_REFUSED);
        lifecycle.arrive(Phase.FETCHING, "this member is still fetching the shared state", "");
    }

    private boolean isIdleFor(long nanos) {
        return loop.nanoTime() - searchingAt >= nanos && state.isFetchIdleFor(nanos);
    }

    private void foundIfStalled() {
        if (isIdleFor(STALLED_NANOS) && found()) {
            log.warn(
                    "node '{}' goes on with the state that it has: its fetch has made no progress for a minute",
                    context.name());
        }
    }

    private boolean found() {
        if (lifecycle.found()) {
            end();
        }
        return over;
    }

    private void end() {
        over = true;
        apart = false;
        waiting.close();
        loop.conditions().clear(ConditionKind.JOIN_REFUSED);
    }
}
