package dev.hearsay.node.lease;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The callers of a busy lock. */
class TakingTurnsTest implements OneSeed {
    private static final Duration HOLD = ofMillis(2);

    private SimulatedClusters clusters = start(seed());

    /** The callers in the order of their grants. */
    private final List<Integer> served = new ArrayList<>();

    private boolean held;

    private static SimulatedClusters start(long seed) {
        return SimulatedClusters.of(5)
                .seed(seed)
                .together()
                .voters(0, 1, 2)
                .start()
                .run(ofSeconds(6));
    }

    @AfterEach
    void close() {
        clusters.close();
    }

    private Leases leases(int member) {
        return clusters.cluster(member).leases();
    }

    private CompletableFuture<? extends Grant> lock(int member, boolean claim) {
        return claim ? leases(member).claim("stock") : leases(member).hold("stock");
    }

    /** Opens the links, and lets each member hear the voters. */
    private void everyMemberHoldsOnce(boolean claim) {
        for (int member = 0; member < 5; member++) {
            clusters.await(lock(member, claim), ofSeconds(5)).close();
            clusters.run(ofSeconds(1));
        }
    }

    private void take(int caller, int member, boolean claim, boolean loops) {
        var _ = lock(member, claim).thenAccept(grant -> {
            served.add(held ? -1 : caller);
            held = true;
            clusters.after(HOLD, () -> {
                held = false;
                grant.release();
                if (loops) {
                    take(caller, member, claim, true);
                }
            });
        });
    }

    /** The crowd runs at n4, and each other member from n0 on has at most one caller. All ask again at once. */
    @ParameterizedTest(name = "claim: {0}, {1} callers and a crowd of {2}, {3} microseconds apart")
    @CsvSource({
        "false, 1, 1, 250", "false, 0, 80, 250", "false, 4, 40, 250", "false, 4, 1, 40000",
        "true, 1, 1, 250", "true, 0, 80, 250", "true, 4, 40, 250", "true, 4, 1, 40000"
    })
    void nobodyIsServedThriceWhileAnotherWaitsAndTheLockIsNeverIdle(boolean claim, int lone, int crowd, long micros) {
        Duration oneWay = Duration.ofNanos(micros * 1000);
        clusters.network(Network.fixed(oneWay));
        everyMemberHoldsOnce(claim);
        int callers = lone + crowd;
        for (int caller = 0; caller < callers; caller++) {
            take(caller, caller < lone ? caller : 4, claim, true);
        }
        int rounds = 6;
        clusters.run(HOLD.plus(oneWay.multipliedBy(6)).multipliedBy((long) rounds * callers));

        assertFalse(served.contains(-1), "two holders");
        assertTrue(served.size() >= (rounds - 1) * callers, served.size() + " grants");
        for (int from = 0; from + 2 * callers <= served.size(); from++) {
            assertEquals(
                    callers,
                    served.subList(from, from + 2 * callers).stream().distinct().count(),
                    "" + served);
        }
    }

    @Seeded(2)
    void waitersAreServedInTheOrderOfTheirCallsWhateverTheirClocksSay(long seed) {
        clusters.close();
        clusters = start(seed).setClock(3, Duration.ofHours(-1));
        assertServedInOrder(false);
        assertServedInOrder(true);
    }

    private void assertServedInOrder(boolean claim) {
        everyMemberHoldsOnce(claim);
        served.clear();
        Grant first = clusters.await(lock(0, claim), ofSeconds(1));
        List<Integer> members = List.of(4, 1, 3, 0, 2);
        for (int member : members) {
            take(member, member, claim, false);
            clusters.run(ofSeconds(2));
        }
        first.close();
        clusters.run(ofMillis(100));

        assertEquals(members, served);
    }

    @ParameterizedTest(name = "claim: {0}, the first waiter is {1}")
    @CsvSource({
        "false, paused, 100",
        "false, powerless, 100",
        "false, cut off, 100",
        "false, withdrawn, 20",
        "true, withdrawn, 20"
    })
    void aWaiterThatIsGoneDelaysTheNextOnlyBriefly(boolean claim, String fate, long millis) {
        everyMemberHoldsOnce(claim);
        Grant holder = clusters.await(lock(0, claim), ofSeconds(1));
        var first = lock(3, claim);
        clusters.run(ofMillis(100));
        var second = lock(4, claim);
        clusters.run(ofMillis(100));
        switch (fate) {
            case "paused" -> clusters.pause(3);
            case "powerless" -> clusters.powerOff(3);
            case "cut off" -> clusters.isolate(3);
            default -> first.cancel(false);
        }
        holder.close();

        clusters.await(second, ofMillis(millis));
    }

    /** The crowd keeps the lines full, so that offers go to members that are gone or cut off. */
    @Seeded(6)
    void aCrowdedLeaseHasAHolderTenSecondsAfterAFault(long seed) {
        clusters.close();
        clusters = start(seed).network(Network.fixed(ofMillis(20)));
        for (int caller = 0; caller < 20; caller++) {
            take(caller, caller % 5, false, true);
        }
        clusters.run(ofMillis(1000 + 17 * seed % 1000))
                .loss(0.3)
                .isolate((int) seed % 5)
                .run(ofSeconds(1 + (seed - 1) % 6));
        clusters.loss(0).heal().powerOff((int) (seed + 2) % 5);
        served.clear();
        clusters.run(ofSeconds(10));

        assertFalse(served.isEmpty());
    }

    @Test
    void aCallerThatDoesNotWaitTakesAFreeLeaseThatIsKeptForAnother() {
        everyMemberHoldsOnce(false);
        Grant holder = clusters.await(lock(0, false), ofSeconds(1));
        assertEquals(Optional.empty(), clusters.await(leases(4).tryHold("stock"), ofMillis(20)));
        var _ = lock(3, false);
        clusters.run(ofMillis(100)).pause(3);
        holder.close();
        clusters.run(ofMillis(10));

        assertTrue(clusters.await(leases(4).tryHold("stock"), ofMillis(20)).isPresent());
    }

    @Test
    void aClaimThatWaitsForOneNameLeavesItsOtherNamesFree() {
        everyMemberHoldsOnce(true);
        Grant holder = clusters.await(leases(0).claim("a"), ofSeconds(1));
        var both = leases(1).claim(List.of("a", "b/"));
        clusters.run(ofMillis(100));

        clusters.await(leases(2).claim("b/c"), ofMillis(20)).close();
        clusters.await(leases(1).claim("b/"), ofMillis(20)).close();
        holder.close();
        clusters.await(both, ofMillis(20));
    }
}
