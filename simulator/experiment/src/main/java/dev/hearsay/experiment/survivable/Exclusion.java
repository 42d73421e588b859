package dev.hearsay.experiment.survivable;

import dev.hearsay.experiment.survivable.Script.Action;
import dev.hearsay.experiment.survivable.Script.Fault;
import dev.hearsay.experiment.survivable.Script.Fault.Kind;
import dev.hearsay.experiment.survivable.Script.Seeding;
import dev.hearsay.experiment.survivable.Script.Step;
import dev.hearsay.experiment.survivable.Script.Trait;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Every case that survivable runs leave out. Each names the issue that removes it, or the passage of the manual that states the limit.
 * The generator does not draw a matching script, unless the case only waives one check. Times are in milliseconds.
 */
@SuppressWarnings("ImmutableEnumChecker") // The grounds are records, and the conditions are pure functions.
enum Exclusion {
    // ---- limits

    /** A starting member must be able to reach a seed. */
    SOLE_SEED_STAYS_DOWN(new Limit("docs/run/lifecycle.md#what-else-can-go-wrong"), Exclusion::soleSeedStaysDown),

    /** If DNS lists only newcomers, they are a majority of the seeds, and acquire all partitions. */
    DNS_HIDES_HOLDERS(
            new Limit("docs/run/starting.md#the-seeds-must-lead-to-the-cluster"),
            script -> dnsHidesCluster(script) && script.partitions() > 0),

    /** Those newcomers are also empty until the clusters meet. Waives only the checks that a ready replica has the data, and knows of a job's last run. */
    DNS_HIDES_DATA(
            new Limit("docs/run/starting.md#the-seeds-must-lead-to-the-cluster"),
            Effect.WAIVES_CHECK,
            Exclusion::dnsHidesCluster),

    /** An old member may stop only while another is ready, and the fault's victim does not count. */
    VICTIM_IS_LAST_REPLICA(new Limit("docs/understand/guarantees.md#rolling-updates"), Exclusion::victimIsLastReplica),

    /** A member that is cut off or paused until its shutdown has run out of time cannot hand its data over. */
    ISOLATED_MEMBER_STOPS(
            new Limit("docs/run/lifecycle.md#when-a-shutdown-loses-data"), Exclusion::outageOutlastsShutdown),

    /** Without a third replica that relays, a cut link is a split. */
    CUT_WITHOUT_RELAY(new Limit("docs/understand/guarantees.md#an-example"), Exclusion::cutHasNoRelay),

    /**
     * A holder that is silent for {@code failoverDelay} is replaced. Waives only the checks that a partition never has two holders,
     * and that its data in memory arrives.
     */
    LONG_OUTAGE(new Limit("docs/understand/guarantees.md#sharding"), Effect.WAIVES_CHECK, Script::hasLongOutage),

    /** A claim excludes only members that list each other. Waives only the check that a leader on claims begins alone. */
    CLAIM_ON_EACH_SIDE(
            new Limit("docs/understand/guarantees.md#distributed-locks"),
            Effect.WAIVES_CHECK,
            script -> script.hasFault(Kind.PAUSE, Kind.ISOLATE, Kind.FLAPPING) || dnsHidesCluster(script)),

    /** The shutdown timeout must be twice as long as all releases and transfers take. */
    SLOW_RELEASES(
            new Limit("docs/build/partitions.md#handoff"),
            script -> script.partitions() * script.pace().onRelease() > Exclusion.ALL_RELEASES),

    /** A request waits for its partition's load, and no request may time out in a run without a fault. */
    SLOW_LOADS(new Limit("docs/build/partitions.md#what-can-go-wrong"), Exclusion::loadsOutlastRequests),

    /** On a slow link, a topic's backlog can outlast a shutdown. */
    SLOW_LINK(
            new Limit("docs/build/topics.md#slow-links"),
            script -> script.setup().megabits() > 0 && script.setup().megabits() < Exclusion.LEAST_MEGABITS);

    /** The longest pause or isolation that keeps partitions with their holder: less than {@code failoverDelay}. */
    static final int OUTAGE = 12_000;

    /** The most time for the {@code onRelease} calls of all partitions. Twice that time and a fault fit into {@code leaveTimeout}. */
    static final int ALL_RELEASES = 4_000;

    /** The longest isolation after a stop signal. The rest of the shutdown timeout is for finding the others, and for the data. */
    static final int OUTAGE_IN_SHUTDOWN = 18_000;

    static final int LEAST_MEGABITS = 10;

    /** Each step brings three customers to every replica, beside the steady ones. */
    private static final int CUSTOMERS_AT_ONCE = 20;

    private static final int REQUEST_TIMEOUT = 10_000;

    /** Why a case is left out. */
    sealed interface Ground {}

    /** @param symptom a regular expression, to be found in the first line of the failure */
    record Issue(int number, String symptom) implements Ground {}

    /** @param passage a page of the manual other than the known issues, and the anchor of a heading */
    record Limit(String passage) implements Ground {}

    enum Effect {
        NOT_DRAWN,
        /** The script runs, and the check asks {@link Script#waives}. */
        WAIVES_CHECK
    }

    final Ground ground;
    final Effect effect;
    private final Predicate<Script> condition;

    Exclusion(Ground ground, Predicate<Script> condition) {
        this(ground, Effect.NOT_DRAWN, condition);
    }

    Exclusion(Ground ground, Effect effect, Predicate<Script> condition) {
        this.ground = ground;
        this.effect = effect;
        this.condition = condition;
    }

    /** Returns the name on the command line. */
    String key() {
        return Script.words(this).replace(' ', '-');
    }

    boolean appliesTo(Script script) {
        return condition.test(script);
    }

    private static boolean soleSeedStaysDown(Script script) {
        List<Step> steps = script.steps();
        boolean killed =
                script.hasFault(Kind.KILL, Kind.POWER_OFF) && script.fault().victim() == 0;
        boolean stopped = IntStream.range(0, steps.size())
                .filter(i -> steps.get(i).action() == Action.STOP
                        && steps.get(i).machines().contains(0))
                .anyMatch(i ->
                        i + 1 == steps.size() || !steps.get(i + 1).machines().contains(0));
        return script.seeding() == Seeding.FIRST_REPLICA && (killed || stopped);
    }

    private static boolean dnsHidesCluster(Script script) {
        return script.hasFault(Kind.DNS_LAGS) && !script.has(Trait.NEVER_BOOTSTRAPS_AGAIN);
    }

    private static boolean victimIsLastReplica(Script script) {
        Fault fault = script.fault();
        int untilStep = switch (fault.kind()) {
            case KILL, POWER_OFF -> script.steps().size();
            case PAUSE, ISOLATE -> fault.step() + script.stepsDuringFault().size();
            default -> -1;
        };
        return IntStream.rangeClosed(fault.step(), untilStep)
                .mapToObj(step -> Script.replicasAfter(script.steps().subList(0, step)))
                .anyMatch(List.of(fault.victim())::equals);
    }

    private static boolean cutHasNoRelay(Script script) {
        List<Integer> ends = List.of(script.fault().victim(), script.fault().peer());
        if (script.hasLastingCut()) {
            // The relay itself may be replaced.
            return IntStream.rangeClosed(1, script.steps().size())
                    .mapToObj(step -> Script.replicasAfter(script.steps().subList(0, step)))
                    .anyMatch(ends::containsAll);
        }
        return script.hasFault(Kind.CUT_LINK) && ends.containsAll(script.replicasThroughoutFault());
    }

    private static boolean outageOutlastsShutdown(Script script) {
        return script.hasFault(Kind.ISOLATE)
                ? script.faultAfterVictimStops() > OUTAGE_IN_SHUTDOWN
                : script.hasLongOutage()
                        && !script.replicasThroughoutFault()
                                .contains(script.fault().victim());
    }

    private static boolean loadsOutlastRequests(Script script) {
        int loads = Math.min(script.partitions(), CUSTOMERS_AT_ONCE);
        return script.allowsNoDisruption()
                && loads * script.pace().onAcquire() / script.concurrency() > REQUEST_TIMEOUT;
    }
}
