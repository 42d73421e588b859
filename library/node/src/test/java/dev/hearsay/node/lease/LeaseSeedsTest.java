package dev.hearsay.node.lease;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.node.lease.LeaseWorld.Planted;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Leases under random faults. {@code -Dhearsay.seeds=10000} runs the full count, and {@code -Dhearsay.seed=17} one. */
class LeaseSeedsTest {
    @Test
    void noTwoMembersHoldALeaseTokensRiseAndAHolderReturns() {
        long first = Long.getLong("hearsay.seed", 1);
        long last = Long.getLong("hearsay.seed", Long.getLong("hearsay.seeds", 200));
        long grants = 0;
        long slowest = 0;
        for (long seed = first; seed <= last; seed++) {
            LeaseWorld world = new LeaseWorld(seed, Planted.NONE);
            try {
                slowest = Math.max(slowest, world.run());
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("-Dhearsay.seed=" + seed + ": " + e.getMessage(), e);
            }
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
