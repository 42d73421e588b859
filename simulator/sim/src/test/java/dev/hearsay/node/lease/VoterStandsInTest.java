package dev.hearsay.node.lease;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A voter that a fault has kept out of an election renews the winner's lease when another voter stops just afterwards. */
class VoterStandsInTest implements OneSeed {
    private static final int STOPS = 0;
    private static final int STANDS_IN = 2;
    private static final int EARLIER = 3;
    private static final int HOLDER = 4;

    enum Fault {
        MISSES_A_RELEASE,
        MISSES_THE_END_OF_AN_ATTEMPT,
        LOSES_THE_FIRST_DIAL,
        LOSES_ITS_CONNECTION_AFTER_A_PAUSE
    }

    private final SimulatedClusters clusters = SimulatedClusters.of(5)
            .seed(seed())
            .together()
            .voters(0, 1, 2)
            .network(Network.fixed(ofMillis(2)))
            .start()
            .run(ofSeconds(20));

    @AfterEach
    void close() {
        clusters.close();
    }

    private Leases leases(int member) {
        return clusters.cluster(member).leases();
    }

    private Lease hold(int member, String name) {
        return clusters.await(leases(member).hold(name), ofSeconds(1));
    }

    @ParameterizedTest(name = "{0}, the other voter loses power: {1}")
    @CsvSource({
        "MISSES_A_RELEASE, false", "MISSES_A_RELEASE, true",
        "MISSES_THE_END_OF_AN_ATTEMPT, false", "MISSES_THE_END_OF_AN_ATTEMPT, true",
        "LOSES_THE_FIRST_DIAL, false", "LOSES_THE_FIRST_DIAL, true",
        "LOSES_ITS_CONNECTION_AFTER_A_PAUSE, false", "LOSES_ITS_CONNECTION_AFTER_A_PAUSE, true"
    })
    void holderKeepsItsLease(Fault fault, boolean powerOff) {
        switch (fault) {
            case MISSES_A_RELEASE -> missRelease();
            case MISSES_THE_END_OF_AN_ATTEMPT -> missEndOfAttempt();
            case LOSES_THE_FIRST_DIAL -> loseFirstDial();
            case LOSES_ITS_CONNECTION_AFTER_A_PAUSE -> answerLateAndLoseConnection();
        }
        Lease lease = hold(HOLDER, "job");
        clusters.run(ofMillis(20));
        clusters.heal();

        (powerOff ? clusters.powerOff(STOPS) : clusters.crash(STOPS)).run(ofSeconds(10));

        assertTrue(lease.isHeld());
    }

    private void loseFirstDial() {
        var _ = leases(HOLDER).status();
        clusters.run(ofMillis(5)).dropConnections(STANDS_IN);
    }

    private void answerLateAndLoseConnection() {
        clusters.pause(STANDS_IN);
        hold(HOLDER, "other").close();
        clusters.run(ofSeconds(1)).resume(STANDS_IN).run(ofMillis(50)).dropConnections(STANDS_IN);
    }

    private void missRelease() {
        hold(HOLDER, "other").close();
        Lease earlier = hold(EARLIER, "job");
        clusters.run(ofMillis(20)).isolate(STANDS_IN);
        earlier.close();
        clusters.run(ofMillis(20)).powerOff(EARLIER);
    }

    private void missEndOfAttempt() {
        hold(HOLDER, "other").close();
        hold(EARLIER, "other").close();
        clusters.run(ofMillis(20)).partition(List.of(STANDS_IN, EARLIER), List.of(0, 1, HOLDER));
        var _ = leases(EARLIER).hold("job");
        clusters.run(ofMillis(20)).powerOff(EARLIER);
    }
}
