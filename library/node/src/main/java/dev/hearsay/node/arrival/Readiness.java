package dev.hearsay.node.arrival;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.node.arrival.Evidence.Fetch;
import dev.hearsay.node.arrival.Status.Kind;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.feature.Obstacle;
import dev.hearsay.node.feature.Obstacle.Cause;
import dev.hearsay.node.join.SeedOutcome;
import dev.hearsay.node.runtime.SeedAnswer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Whether a starting member is ready, as a pure function of its {@link Evidence}.
 *
 * <p>A member <em>joins</em> by catching up with a ready member. If there is none, the starting members merge their data
 * and <em>bootstrap</em> a cluster, when the {@link BootstrapRule} allows. A wrong bootstrap lets a rolling update stop
 * the members that have the data. So any sign that a cluster may exist rules it out, here and at every
 * member that knows this one. Only members with the cluster's state file outvote a seed that refuses them.
 *
 * @param status what to tell other starting members
 * @param reason why the member is not ready; empty if it is
 */
record Readiness(
        Step step, Kind status, String reason, @Nullable Obstacle obstacle) {
    /** How long other members' joins can delay a bootstrap. It is longer than an unresponsive seed takes. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final String FETCHES = "this member is still fetching the shared state";

    private static final Obstacle NO_ROOM = new Obstacle(
            "this member has no room for the cluster's shared state",
            "its heap, maxEntries or maxBytes is too small",
            "raise the heap, maxEntries (state_max_entries) or maxBytes (state_max_bytes) to that of the other members",
            Cause.MISFIT);

    /** What the member does next. */
    enum Step {
        WAIT,
        FETCH_FROM_READY,
        MERGE,
        JOIN,
        BOOTSTRAP
    }

    static Readiness of(Evidence known) {
        boolean careful = known.rule().mode() != Bootstrap.ALWAYS;
        Readiness sign = careful ? signOfCluster(known) : null;
        // Members would talk to the other process of this name, so catching up does not help.
        if (sign != null && SeedOutcome.has(known.seeds(), SeedAnswer.NAME_TAKEN)) {
            return sign;
        }
        if (known.fromReady() != Fetch.NONE || known.has(Kind.READY)) {
            return fetching(known.fromReady(), careful, Kind.JOINING, Step.FETCH_FROM_READY, Step.JOIN);
        }
        if (sign != null) {
            return sign;
        }
        Kind status = ownStatus(known);
        if (status != Kind.FOUNDING || known.rule().remainingNanos() > 0 || awaitsOthers(known)) {
            return new Readiness(Step.WAIT, status, NodeLifecycle.SEARCHES + describeSearch(known, true), null);
        }
        if (known.merge() == Fetch.STALLED) {
            return careful
                    ? blocked(Step.MERGE, status, stalled(known))
                    : new Readiness(Step.BOOTSTRAP, status, "", null);
        }
        // A member that delivers its state, but whose status came too late, may be ready. It is asked again.
        boolean statusDue = known.sinceAskingNanos() < PATIENCE_NANOS
                && known.members().stream().anyMatch(Evidence.Answer::timedOut);
        return fetching(statusDue ? Fetch.RUNNING : known.merge(), careful, status, Step.MERGE, Step.BOOTSTRAP);
    }

    private static Readiness fetching(Fetch fetch, boolean careful, Kind status, Step meanwhile, Step afterwards) {
        if (fetch == Fetch.NO_ROOM && careful) {
            return blocked(meanwhile, status, NO_ROOM);
        }
        return fetch == Fetch.DONE || fetch == Fetch.NO_ROOM
                ? new Readiness(afterwards, status, "", null)
                : new Readiness(meanwhile, status, FETCHES, null);
    }

    private static Obstacle stalled(Evidence known) {
        return new Obstacle(
                "another starting member does not deliver its shared state",
                BootstrapRule.some(known.unmerged()),
                "read that member's log, and check that TCP and UDP reach its advertised address",
                Cause.NO_ANSWER);
    }

    private static Kind ownStatus(Evidence known) {
        return known.asking() ? Kind.JOINING : known.rule().minimumNanos() > 0 ? Kind.WAITING : Kind.FOUNDING;
    }

    /** Another member's sign is not passed on, or two members would keep each other waiting after it has ended. */
    private static @Nullable Readiness signOfCluster(Evidence known) {
        List<SeedOutcome> signs = known.seeds().stream()
                .filter(seed -> seed.kind().clusterMayExist())
                .toList();
        if (!signs.isEmpty()) {
            // An answer says more than a silence.
            SeedAnswer kind = signs.stream()
                    .map(SeedOutcome::kind)
                    .filter(each -> !each.unanswered())
                    .findFirst()
                    .orElse(signs.get(0).kind());
            Cause cause = kind.unanswered() ? Cause.NO_ANSWER : kind.refused() ? Cause.REFUSAL : Cause.MISFIT;
            String detail = SeedOutcome.toResult(signs).failures();
            return blocked(
                    Step.WAIT,
                    kind.unanswered() ? Kind.STALLED : Kind.REFUSED,
                    new Obstacle(kind.problem(), detail, kind.remedy(), cause));
        }
        boolean refused = known.has(Kind.REFUSED) && !known.ignoresRefusals();
        String others = String.join(", ", known.names(refused ? Kind.REFUSED : Kind.STALLED));
        String summary = refused
                ? "the cluster refuses this member's peers"
                : "another member gets no answer from a seed or DNS";
        Cause cause = refused ? Cause.REFUSAL : Cause.NO_ANSWER;
        Obstacle obstacle = new Obstacle(summary, others, "read those members' logs", cause);
        return others.isEmpty() ? null : blocked(Step.WAIT, ownStatus(known), obstacle);
    }

    private static Readiness blocked(Step step, Kind status, Obstacle obstacle) {
        return new Readiness(step, status, obstacle.reason(), obstacle);
    }

    private static boolean awaitsOthers(Evidence known) {
        boolean isLed = known.rule().mode() != Bootstrap.ALWAYS
                && known.members().stream().anyMatch(Evidence.Answer::leads);
        return isLed || (known.sinceAskingNanos() < PATIENCE_NANOS && (known.has(null) || known.has(Kind.JOINING)));
    }

    /** Returns whether the member waits for something that may never happen. */
    boolean isBlocked(Evidence known) {
        if (step != Step.WAIT) {
            return obstacle != null;
        }
        // A seed's answer may still change everything.
        return status != Kind.JOINING
                && (obstacle != null || known.rule().decide().isEndless());
    }

    /** See {@link NodeArrival#explainWait}. */
    String explain(Evidence known, boolean withHosts) {
        if (obstacle != null) {
            return (withHosts ? " (" + obstacle.detail() + ")" : "") + ". To end the wait, " + obstacle.remedy();
        }
        return step == Step.WAIT && !known.has(Kind.READY) ? describeSearch(known, withHosts) : "";
    }

    private static String describeSearch(Evidence known, boolean withHosts) {
        long starting =
                known.members().stream().filter(Evidence.Answer::isStarting).count();
        String failures = SeedOutcome.toResult(known.seeds().stream()
                        .filter(seed -> seed.kind().unanswered())
                        .toList())
                .failures();
        BootstrapRule.Row row = known.rule().decide();
        return row.text()
                + (withHosts ? row.hosts() : "")
                + (row.remedy().isEmpty() ? "" : ". " + row.remedy())
                + (starting == 0 ? "" : "; other members: " + starting + " starting")
                + (failures.isEmpty() || !withHosts ? "" : "; unreachable seeds: " + failures);
    }
}
