package dev.hearsay.node.arrival;

import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.internal.BootstrapWaits;
import dev.hearsay.core.Event;
import dev.hearsay.node.arrival.BootstrapRule.Origin;
import dev.hearsay.node.arrival.Evidence.Fetch;
import dev.hearsay.node.arrival.Evidence.Wait;
import dev.hearsay.node.arrival.Readiness.Step;
import dev.hearsay.node.arrival.Status.Kind;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.feature.Obstacle;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.join.SeedOutcome;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.state.NodeSharedState;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gathers the {@link Evidence} of a starting member, and does what {@link Readiness} decides. On the loop. */
final class Search {
    /** After so long without progress, further members are asked for the state. A guess. */
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** After so long without progress, a merge is given up. A guess that leaves room to resume it several times. */
    private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** After so long, a wait for a majority raises a condition. Members that start together need less. A guess. */
    private static final long WARN_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** The pause between surveys is a share of the search so far, within these bounds. */
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The least pause for each question. The questions of members that start together grow with the square of their number. */
    private static final long QUESTION_NANOS = TimeUnit.MILLISECONDS.toNanos(15);

    /** Members that all just wait for the rule ask each other less often, until the wait is nearly over. */
    private static final long AGREED_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Logger log = LoggerFactory.getLogger(Search.class);

    private final FeatureContext context;
    private final NodeLoop loop;
    private final NodeLifecycle lifecycle;
    private final Joins joins;
    private final Survey survey;
    private final RecentRefusals recentRefusals = new RecentRefusals();
    private final RefusedCalls refusedCalls;
    private final FirstFetches fromReady;
    private final FirstFetches merge;
    private final NameCheck nameCheck;
    private final long began;
    private final long firstBegan;
    private final Supplier<BootstrapWaits> waits;
    private @Nullable Long majorityAt;
    private @Nullable Long withBrokenAt;

    /** What the rule had left to wait at the last step. */
    private long remainingNanos;

    private long tickedAt;
    private long askingAt;
    private long waitingAt;
    private long logAfterNanos = SLOW_NANOS;
    private Readiness readiness = new Readiness(Step.WAIT, Kind.JOINING, NodeLifecycle.SEARCHES, null);
    private boolean over;

    /** Whether a cluster may exist, or this member knows starting members and no ready one. */
    private boolean apart;

    Search(FeatureContext context, Joins joins, Supplier<BootstrapWaits> waits, long firstBegan) {
        this.waits = waits;
        this.firstBegan = firstBegan;
        this.context = context;
        this.loop = context.loop();
        this.lifecycle = context.lifecycle();
        this.joins = joins;
        this.survey = new Survey(context, this::step);
        this.refusedCalls = new RefusedCalls(loop, lifecycle);
        this.fromReady = new FirstFetches(context, survey, this::step);
        this.merge = new FirstFetches(context, survey, this::step);
        this.nameCheck = new NameCheck(loop, joins, survey, () -> loop.command(this::step));
        this.began = loop.nanoTime();
        this.tickedAt = began;
        this.askingAt = began;
        this.waitingAt = began;
        loop.schedule(this::tick, MIN_PAUSE_NANOS);
    }

    Kind status() {
        return readiness.status();
    }

    boolean isOver() {
        return over;
    }

    void onEvents(List<Event> events) {
        refusedCalls.onEvents(events);
        loop.command(this::step);
    }

    /** Other members do not announce their status, so they are asked again. */
    private void tick() {
        allowForOverload();
        step();
        if (over) {
            return;
        }
        int asked = fromReady.furthest() != Fetch.RUNNING || isIdleFor(SLOW_NANOS) ? survey.askAgain() : 0;
        long age = loop.nanoTime() - began;
        if (age >= logAfterNanos) {
            logAfterNanos = 2 * age;
            log.info(
                    "member '{}' is not ready after {} s: {}",
                    context.name(),
                    TimeUnit.NANOSECONDS.toSeconds(age),
                    readiness.reason().replaceAll("\\p{Cc}+", " "));
        }
        // Latecomers are many, and no bootstrap waits for them.
        long share = age / (survey.isLatecomer() ? 32 : 64);
        long pause = Math.max(Math.max(MIN_PAUSE_NANOS, asked * QUESTION_NANOS), Math.min(share, MAX_PAUSE_NANOS));
        if (remainingNanos > 0) {
            joins.askBetweenRounds();
            if (survey.answers().stream().allMatch(answer -> answer.status() == Kind.FOUNDING) && apart) {
                pause = Math.max(pause, Math.min(AGREED_PAUSE_NANOS, remainingNanos / 2));
            }
            pause = Math.min(pause, remainingNanos);
        }
        loop.schedule(this::tick, pause);
    }

    /**
     * An overloaded member gets late answers from everybody. If it asked more members for that, or merged with them all, it
     * would overload them too. So its patience runs out at a quarter of the speed.
     */
    private void allowForOverload() {
        long now = loop.nanoTime();
        if (loop.isOverloaded()) {
            long lost = (now - tickedAt) / 4 * 3;
            askingAt = Math.min(askingAt + lost, now);
            survey.postpone(lost);
        }
        tickedAt = now;
    }

    /** Decides anew from all that is known. */
    void step() {
        if (over) {
            return;
        }
        if (lifecycle.isSearching()) {
            Evidence known = gather();
            readiness = Readiness.of(known);
            nameCheck.advance(known);
            if (readiness.step() == Step.FETCH_FROM_READY && !nameCheck.hasPassed()) {
                // Partitions and claims begin with the fetch.
                readiness = new Readiness(Step.WAIT, Kind.JOINING, NodeLifecycle.SEARCHES, null);
            }
            remainingNanos = known.rule().remainingNanos();
            apart = readiness.step() == Step.WAIT
                    && (readiness.obstacle() != null || known.members().stream().anyMatch(Evidence.Answer::isStarting));
            report(readiness.obstacle(), known.rule().decide());
            act(known);
        }
        if (!lifecycle.isSearching()) {
            over = true;
            loop.conditions().clear(ConditionKind.JOIN_REFUSED);
        }
    }

    private Evidence gather() {
        List<SeedOutcome> seeds = recentRefusals.update(joins.outcomes(), loop.nanoTime());
        survey.update(seeds);
        BootstrapRule rule = rule();
        // Single joins may follow each other without end, as through a snapshot's members, so a wait bounds them.
        boolean asking = rule.minimumWait() == Wait.OVER ? joins.inFirstRound() : joins.underWay();
        Fetch merged = merge.slowest(survey.members());
        return new Evidence(
                rule,
                refusedCalls.beside(seeds),
                asking || lifecycle.isHeld() || joins.doubtsFailure(),
                survey.answers(),
                fromReady.furthest(),
                merged == Fetch.RUNNING && isIdleFor(STALLED_NANOS) ? Fetch.DONE : merged,
                loop.nanoTime() - askingAt);
    }

    private BootstrapRule rule() {
        long now = loop.nanoTime();
        Origin origin = joins.hasSeeds()
                ? Origin.SEEDS
                : lifecycle.remembered().expectsOthers() ? Origin.SNAPSHOT : Origin.JOINS;
        SeedCount seeds = SeedCount.of(
                origin == Origin.SNAPSHOT ? joins.rememberedOutcomes() : joins.completeOutcomes(),
                joins::listsNobodyAsReady);
        long since = majorityAt == null ? now : majorityAt;
        majorityAt = seeds.isMajority() ? since : null;
        long withBrokenSince = withBrokenAt == null ? now : withBrokenAt;
        withBrokenAt = seeds.isMajorityWithBroken() ? withBrokenSince : null;
        return new BootstrapRule(
                lifecycle.bootstrap(),
                waits.get(),
                origin,
                seeds,
                loop.snapshot().live() <= 1,
                now - firstBegan,
                joins.nanosWithSeeds(),
                now - since,
                now - withBrokenSince);
    }

    private void act(Evidence known) {
        switch (readiness.step()) {
            case WAIT -> {
                waitingAt = loop.nanoTime();
                if (readiness.obstacle() != null || (known.asking() && known.ownWait() == Wait.NONE)) {
                    askingAt = waitingAt;
                }
                // With a ready member found, only the name check is left.
                if (!known.has(Kind.READY)) {
                    survey.askNew(joins.underWay());
                }
                lifecycle.arrive(Phase.SEARCHING, readiness.reason(), readiness.obstacle());
            }
            case FETCH_FROM_READY -> {
                lifecycle.arrive(Phase.FETCHING, readiness.reason(), readiness.obstacle());
                fetchFrom(known.names(Kind.READY));
            }
            case MERGE -> {
                survey.askAll();
                lifecycle.arrive(Phase.FETCHING, readiness.reason(), readiness.obstacle());
                survey.members().forEach(merge::begin);
            }
            case JOIN -> lifecycle.onJoined();
            case BOOTSTRAP -> {
                if (merge.slowest(survey.members()) == Fetch.RUNNING) {
                    log.warn(
                            "member '{}' goes on with the state that it has: its fetch has made no progress for a minute",
                            context.name());
                }
                lifecycle.onBootstrapped();
            }
        }
    }

    private void fetchFrom(List<String> ready) {
        boolean slow = fromReady.furthest() == Fetch.RUNNING && isIdleFor(SLOW_NANOS);
        if (slow) {
            survey.askNew(joins.underWay());
        }
        for (String member : ready) {
            if (slow || fromReady.furthest() == Fetch.NONE) {
                fromReady.begin(member);
            }
        }
    }

    private void report(@Nullable Obstacle obstacle, BootstrapRule.Row rule) {
        if (obstacle != null) {
            raise(obstacle.reason(), obstacle.remedy());
        } else if (readiness.step() == Step.WAIT && !rule.remedy().isEmpty() && loop.nanoTime() - began >= WARN_NANOS) {
            raise(NodeLifecycle.SEARCHES + rule.text(), rule.remedy());
        } else {
            loop.conditions().clear(ConditionKind.JOIN_REFUSED);
        }
    }

    private void raise(String reason, String remedy) {
        loop.conditions()
                .raise(
                        ConditionKind.JOIN_REFUSED,
                        "it is not ready, because " + reason,
                        remedy + ". To start without all of the cluster's data, set bootstrap to always");
    }

    private boolean isIdleFor(long nanos) {
        return loop.nanoTime() - waitingAt >= nanos
                && context.feature(NodeSharedState.class).isFetchIdleFor(nanos);
    }
}
