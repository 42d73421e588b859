package dev.hearsay.node.lease;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.internal.JobOffers;
import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that does not serve leaves a job to one that does, and runs it if there is none. */
class StandingBackTest implements OneSeed {
    private static final Duration PERIOD = ofSeconds(10);
    private static final int UNREADY = 0;
    private static final int READY = 3;

    enum Job {
        EVERY,
        EVERY_WITH_CLAIMS,
        LEAD,
        LEAD_WITH_CLAIMS
    }

    private final SimulatedClusters clusters = SimulatedClusters.of(4)
            .seed(seed())
            .together()
            .seeds(0, 1, 2)
            .voters(0, 1, 2)
            .callbackThreads()
            .start()
            .run(ofSeconds(6));

    /** The member of each run, or of each period in which a member has led. */
    private final List<Integer> runs = new ArrayList<>();

    private Duration work = ofSeconds(1);

    @AfterEach
    void close() {
        clusters.close();
    }

    private Subscription register(Job job, int member) {
        Leases leases = clusters.cluster(member).leases();
        return switch (job) {
            case EVERY -> leases.every("job", PERIOD, lease -> run(member, work));
            case EVERY_WITH_CLAIMS -> leases.withClaims().every("job", PERIOD, claim -> run(member, work));
            case LEAD -> leases.lead("job", lease -> lead(member, lease));
            case LEAD_WITH_CLAIMS -> leases.withClaims().lead("job", claim -> lead(member, claim));
        };
    }

    private void lead(int member, Grant grant) {
        while (grant.isHeld()) {
            run(member, PERIOD);
        }
    }

    private void run(int member, Duration time) {
        runs.add(member);
        clusters.sleep(time);
    }

    private void accept(int member, boolean accepts) {
        clusters.cluster(member).lifecycle().acceptTraffic(accepts);
    }

    /** Lets the member that will be unready have the first run. */
    private Subscription registerAtBoth(Job job) {
        register(job, UNREADY);
        clusters.await(() -> !runs.isEmpty(), PERIOD);
        Subscription ready = register(job, READY);
        clusters.run(ofSeconds(1));
        accept(UNREADY, false);
        return ready;
    }

    private void assertNextRunsAt(int member) {
        clusters.run(ofSeconds(1));
        runs.clear();
        clusters.await(() -> runs.size() == 4, ofMinutes(1));
        assertEquals(List.of(member, member, member, member), runs);
    }

    @ParameterizedTest
    @CsvSource({
        "EVERY, 12, 0",
        "EVERY, 1, 3",
        "EVERY_WITH_CLAIMS, 12, 0",
        "EVERY_WITH_CLAIMS, 1, 3",
        "LEAD, 0, 0",
        "LEAD_WITH_CLAIMS, 0, 0"
    })
    void servingMemberGetsAllRuns(Job job, int workSeconds, int clockAheadSeconds) {
        work = ofSeconds(workSeconds);
        clusters.setClock(UNREADY, ofSeconds(clockAheadSeconds));
        registerAtBoth(job);
        assertNextRunsAt(READY);

        accept(UNREADY, true);
        accept(READY, false);
        assertNextRunsAt(UNREADY);
    }

    @ParameterizedTest
    @EnumSource
    void servingMembersWithoutTheJobDoNotCount(Job job) {
        accept(UNREADY, false);
        clusters.cluster(READY).leases().lead("other", lease -> clusters.sleep(ofHours(1)));
        register(job, UNREADY);
        assertNextRunsAt(UNREADY);
    }

    @ParameterizedTest
    @CsvSource({
        "EVERY, unsubscribes", "EVERY, crashes", "EVERY, leaves", "EVERY, returns without the job",
        "LEAD, unsubscribes", "LEAD, crashes", "LEAD, leaves", "LEAD, returns without the job"
    })
    void jobReturnsWhenTheServingMemberIsGone(Job job, String what) {
        Subscription ready = registerAtBoth(job);
        assertNextRunsAt(READY);
        switch (what) {
            case "unsubscribes" -> ready.close();
            case "crashes" -> clusters.powerOff(READY);
            case "leaves" -> clusters.await(clusters.terminate(READY), ofMinutes(1));
            default -> clusters.crash(READY).restart(READY);
        }
        assertNextRunsAt(UNREADY);
    }

    @Test
    void leaderStaysIfNobodyServes() {
        accept(READY, false);
        registerAtBoth(Job.LEAD);
        assertNextRunsAt(UNREADY);
    }

    @Test
    void startingApplicationKeepsItsJobUntilItHasStarted() {
        Subscription start = offers(UNREADY).beginStart();
        registerAtBoth(Job.LEAD);
        assertNextRunsAt(UNREADY);

        start.close();
        assertNextRunsAt(READY);
    }

    private JobOffers offers(int member) {
        return clusters.cluster(member).feature(JobOffers.class);
    }

    private boolean isLeftToAnother(String job) {
        return clusters.await(offers(UNREADY).isLeftToAnother(job, 1, ofSeconds(1)), ofSeconds(3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"refuses traffic", "withdraws", "begins to leave", "loses power"})
    void schedulerDoesNotStandBackOnOldNews(String what) {
        Subscription offer = offers(READY).offer("task");
        offers(READY).noteRun("task", 1, ofSeconds(100));
        clusters.run(ofSeconds(1));
        assertFalse(isLeftToAnother("task"));
        accept(UNREADY, false);
        assertTrue(isLeftToAnother("task"));
        assertFalse(isLeftToAnother("another task"));

        switch (what) {
            case "refuses traffic" -> accept(READY, false);
            case "withdraws" -> offer.close();
            case "begins to leave" -> {
                var _ = clusters.terminate(READY);
            }
            default -> clusters.powerOff(READY);
        }
        assertFalse(isLeftToAnother("task"));
    }

    @Test
    void schedulerStandsBackOnlyFromARunThatIsTaken() {
        offers(READY).offer("task");
        clusters.run(ofSeconds(1));
        accept(UNREADY, false);
        assertFalse(isLeftToAnother("task"));
        offers(READY).noteRun("task", 0, ofSeconds(100));
        assertFalse(isLeftToAnother("task"));

        var waiting = offers(UNREADY).isLeftToAnother("task", 1, ofSeconds(2));
        clusters.run(ofSeconds(1));
        offers(READY).noteRun("task", 1, ofSeconds(5));
        assertTrue(clusters.await(waiting, ofSeconds(1)));

        clusters.run(ofSeconds(5));
        assertFalse(isLeftToAnother("task"));
    }

    @Test
    void applicationsDoNotSeeOffers() {
        registerAtBoth(Job.EVERY);
        assertEquals(List.of(), clusters.cluster(1).state().liveFacts(""));
    }
}
