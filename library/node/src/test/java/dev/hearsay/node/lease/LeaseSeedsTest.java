package dev.hearsay.node.lease;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.node.lease.LeaseWorld.Planted;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Leases under random faults. */
class LeaseSeedsTest {
    @Seeded(value = 80, full = 200)
    void noTwoMembersHoldALeaseTokensRiseAndAHolderReturns(RandomSeeds seeds) {
        long grants = 0;
        long slowest = 0;
        for (long seed : seeds) {
            LeaseWorld world = new LeaseWorld(seed, Planted.NONE);
            slowest = Math.max(slowest, world.run());
            grants += world.grants;
        }
        System.out.println(grants + " grants; a holder at most " + slowest / Time.MILLISECOND + " ms after the faults");
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aPlantedFaultIsCaught(Planted fault) {
        for (int seed = 1; seed <= 3000; seed++) {
            try {
                new LeaseWorld(seed, fault).run();
            } catch (AssertionError e) {
                System.out.println(fault + ", seed " + seed + ": " + e.getMessage());
                assertTrue(e.getMessage().matches("(two members|the token|a lease is renewed).*"), e.getMessage());
                return;
            }
        }
        throw new AssertionError("no seed has noticed " + fault);
    }
}
