package dev.hearsay.node.arrival;

import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.OwnLineage;
import dev.hearsay.node.arrival.BootstrapRule.Origin;
import dev.hearsay.node.arrival.Evidence.Fetch;
import dev.hearsay.node.arrival.Readiness.Step;
import dev.hearsay.node.arrival.Status.Kind;
import dev.hearsay.node.arrival.Status.Outlook;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.feature.Obstacle;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.join.RetryJoin;
import dev.hearsay.node.join.Seed;
import dev.hearsay.node.join.SeedOutcome;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.PublishedView;
import dev.hearsay.node.runtime.SeedAnswer;
import dev.hearsay.node.state.NodeSharedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gathers the {@link Evidence} of a starting member, and does what {@link Readiness} decides. On the loop. */
final class Search {
    /** After so long without progress, further members are asked for the state. A guess. */
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** While a fetch is slow, a latecomer asks one more member so often. A guess. */
    private static final long WIDEN_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** After so long without progress, a merge counts as stalled. A guess that leaves room to resume it several times. */
    private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** After so long, a wait for a majority raises a condition. Members that start together need less. A guess. */
    private static final long WARN_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** The pause between two looks at the clock grows with the search: quickly to the usual one, and slowly to the longest. */
    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long USUAL_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long LATECOMER_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Readiness JOINING = new Readiness(Step.WAIT, Kind.JOINING, NodeLifecycle.SEARCHES, null);

    private static final Logger log = LoggerFactory.getLogger(Search.class);

    private final FeatureContext context;
    private final NodeLoop loop;
    private final NodeLifecycle lifecycle;
    private final NodeArrival arrival;
    private final Joins joins;
    private final RetryJoin rounds;
    private final Survey survey;
    private final OwnLineage lineage;
    private final RefusedCalls refusedCalls;
    private final FirstFetches fromReady;
    private final FirstFetches merge;
    private final NameCheck nameCheck;
    private final long began;
    private @Nullable Long majorityAt;
    private @Nullable Long withBrokenAt;

    /** What the rule had left to wait at the last step. */
    private long remainingNanos;

    private long askingAt;

    /** When the member last waited, or ended a fetch of the merge. */
    private long idleSince;

    private long widenedAt;
    private long logAfterNanos = SLOW_NANOS;
    private Readiness readiness = JOINING;
    private boolean blocked;
    private boolean lacksMajority;
    private boolean stepDue;
    boolean over;

    Search(FeatureContext context, NodeArrival arrival) {
        this.arrival = arrival;
        this.context = context;
        this.loop = context.loop();
        this.lifecycle = context.lifecycle();
        this.joins = arrival.joins();
        this.rounds = joins.rounds();
        this.survey = new Survey(context, this::stepSoon);
        this.lineage = context.feature(NodeSharedState.class).lineage();
        this.refusedCalls = new RefusedCalls(loop, lifecycle);
        this.fromReady = new FirstFetches(context, survey, this::step);
        this.merge = new FirstFetches(context, survey, this::onMerged);
        this.nameCheck = new NameCheck(loop, joins, survey, this::stepSoon);
        this.began = loop.nanoTime();
        this.widenedAt = began;
        this.askingAt = began;
        this.idleSince = began;
        loop.schedule(this::tick, FIRST_PAUSE_NANOS);
    }

    Kind status() {
        return readiness.status();
    }

    Outlook outlook() {
        return lacksMajority ? Outlook.NO_MAJORITY : blocked ? Outlook.BLOCKED : Outlook.ADVANCING;
    }

    /** A mass start brings a latecomer thousands of events. Its answers and its ticks are enough to follow the list. */
    void onEvents(List<Event> events) {
        refusedCalls.onEvents(events);
        if (!survey.waitsAsLatecomer() || events.stream().anyMatch(Event.SeedJoined.class::isInstance)) {
            stepSoon();
        }
    }

    /** Takes one step for all that happens in a turn. */
    private void stepSoon() {
        if (!stepDue) {
            stepDue = true;
            loop.command(() -> {
                stepDue = false;
                step();
            });
        }
    }

    private void onMerged() {
        idleSince = loop.nanoTime();
        step();
    }

    private void tick() {
        step();
        if (over) {
            return;
        }
        if (fromReady.furthest() != Fetch.RUNNING) {
            survey.ask(joins.underWay());
        }
        long age = loop.nanoTime() - began;
        if (age >= logAfterNanos) {
            logAfterNanos = 2 * age;
            log.info(
                    "member '{}' is not ready after {} s: {}",
                    context.name(),
                    TimeUnit.NANOSECONDS.toSeconds(age),
                    readiness.reason().replaceAll("\\p{Cc}+", " "));
        }
        long usual = survey.waitsAsLatecomer() ? LATECOMER_PAUSE_NANOS : USUAL_PAUSE_NANOS;
        long pause = Math.max(Math.min(age, usual), Math.min(age / 64, MAX_PAUSE_NANOS));
        if (remainingNanos > 0) {
            rounds.askBetweenRounds();
            pause = Math.min(pause, remainingNanos);
        }
        loop.schedule(this::tick, pause);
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
                readiness = JOINING;
            }
            remainingNanos = known.rule().remainingNanos();
            // Those that wait for this member may well reach a ready member that this one does not.
            blocked =
                    readiness.isBlocked(known) || (readiness.step() == Step.FETCH_FROM_READY && isIdleFor(SLOW_NANOS));
            lacksMajority = !known.has(Kind.READY) && known.rule().lacksMajority() && !listsMostSeeds();
            report(readiness.obstacle(), known.rule().decide());
            act(known);
            arrival.onStep(known, readiness);
        }
        if (!lifecycle.isSearching()) {
            over = true;
            survey.close();
            loop.conditions().clear(ConditionKind.JOIN_REFUSED);
        }
    }

    private Evidence gather() {
        List<SeedOutcome> seeds = new ArrayList<>(joins.outcomes());
        survey.update(seeds, blocked);
        BootstrapRule rule = rule();
        boolean ignoresRefusals = lineage.hasClusterFile() && rule.seeds().isMajority();
        seeds.removeIf(seed -> ignoresRefusals && seed.kind().refused());
        seeds.addAll(rounds.unmetPods());
        seeds.addAll(refusedCalls.signs(lineage, rounds.hasSeeds()));
        // Single joins may follow each other without end, as through a snapshot's members, so a wait bounds them.
        boolean hasWaited = !rule.waits().minimum().isZero() && rule.minimumNanos() <= 0;
        boolean asking = hasWaited ? rounds.inFirstRound() : joins.underWay();
        Fetch merged = merge.slowest(survey.sources());
        return new Evidence(
                rule,
                seeds,
                ignoresRefusals,
                asking || lifecycle.isHeld() || rounds.awaitsEvidence(),
                survey.answers(),
                fromReady.furthest(),
                merged == Fetch.RUNNING && hasStalled() ? Fetch.STALLED : merged,
                merge.running(survey.sources()),
                loop.nanoTime() - askingAt);
    }

    private BootstrapRule rule() {
        long now = loop.nanoTime();
        Origin origin = rounds.hasSeeds()
                ? Origin.SEEDS
                : lifecycle.remembered().expectsOthers() ? Origin.SNAPSHOT : Origin.JOINS;
        List<SeedOutcome> counted = origin == Origin.SNAPSHOT ? joins.rememberedOutcomes() : joins.completeOutcomes();
        boolean hasFile = lineage.hasClusterFile();
        // Behind a ready name, the platform knows better than the file whether a closed port hides a running member.
        SeedCount seeds =
                SeedCount.of(counted, seed -> rounds.listsNobodyAsReady(seed) || (hasFile && !Seed.hasReadyName(seed)));
        List<String> deadEnds = hasFile ? List.of() : survey.lackingMajority();
        long since = majorityAt == null ? now : majorityAt;
        majorityAt = seeds.isMajorityDespite(deadEnds.size()) ? since : null;
        long withBrokenSince = withBrokenAt == null ? now : withBrokenAt;
        withBrokenAt = seeds.isMajorityWithBroken() && deadEnds.isEmpty() ? withBrokenSince : null;
        return new BootstrapRule(
                lifecycle.bootstrap(),
                arrival.waits,
                origin,
                seeds,
                deadEnds,
                seeds.onLoopback() && NodeArrival.isOnLoopback(loop),
                counted.stream().map(seed -> seed.result().seed()).anyMatch(rounds::listsNobodyAsReady),
                loop.snapshot().live() <= 1,
                rounds.inFirstRound(),
                now - arrival.firstSearchAt,
                rounds.nanosWithSeeds(),
                now - since,
                now - withBrokenSince);
    }

    /** A seed that has just called counts only in the next round, and must not be held up by this member until then. */
    private boolean listsMostSeeds() {
        PublishedView view = loop.snapshot();
        Set<String> live = view.members().subList(0, view.live()).stream()
                .map(member -> member.address().toString())
                .collect(Collectors.toCollection(TreeSet::new));
        List<SeedOutcome> seeds = joins.completeOutcomes().stream()
                .map(seed -> !seed.hasAnswered() && live.contains(seed.key()) ? seed.withKind(SeedAnswer.JOINED) : seed)
                .toList();
        return SeedCount.of(seeds, rounds::listsNobodyAsReady).isMajority();
    }

    private void act(Evidence known) {
        switch (readiness.step()) {
            case WAIT -> {
                idleSince = loop.nanoTime();
                // After a long wait, latecomers must not all merge at once, and a new seed must get to ask its own.
                boolean asks = known.asking() && known.rule().waits().minimum().isZero();
                if (readiness.obstacle() != null || blocked || asks) {
                    askingAt = idleSince;
                }
                // With a ready member found, only the name check is left.
                if (!known.has(Kind.READY)) {
                    survey.ask(joins.underWay());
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
                survey.sources().stream().filter(survey::hasAsked).forEach(merge::begin);
            }
            case JOIN -> lifecycle.onJoined();
            case BOOTSTRAP -> {
                if (known.merge() == Fetch.STALLED) {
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
            if (isIdleFor(WIDEN_NANOS) && loop.nanoTime() - widenedAt >= WIDEN_NANOS) {
                widenedAt = loop.nanoTime();
                survey.widen();
            }
            survey.ask(joins.underWay());
        }
        for (String member : ready) {
            if (slow || fromReady.furthest() == Fetch.NONE) {
                fromReady.begin(member);
            }
        }
    }

    private void report(@Nullable Obstacle obstacle, BootstrapRule.Row rule) {
        long age = loop.nanoTime() - began;
        // In a rollout, DNS still lists the pod that has just left, and a ready member answers a moment later.
        if (obstacle != null && (obstacle.cause() != Obstacle.Cause.NO_ANSWER || age >= SLOW_NANOS)) {
            raise(obstacle.reason(), obstacle.remedy());
        } else if (readiness.step() == Step.WAIT && !rule.remedy().isEmpty() && age >= WARN_NANOS) {
            raise(NodeLifecycle.SEARCHES + rule.text() + rule.hosts(), rule.remedy());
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

    /** An attempt that is under way is no progress. */
    private boolean hasStalled() {
        return loop.nanoTime() - idleSince >= STALLED_NANOS
                && context.feature(NodeSharedState.class).isFetchQuietFor(STALLED_NANOS);
    }

    private boolean isIdleFor(long nanos) {
        return loop.nanoTime() - idleSince >= nanos
                && context.feature(NodeSharedState.class).isFetchIdleFor(nanos);
    }
}
