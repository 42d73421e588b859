package dev.hearsay.bench.fleet;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Among four times as many members, traffic from all to all would cost each one four times as much. */
@Tag("slow")
class FlatCostTest {
    @ParameterizedTest
    @EnumSource(
            names = {"ALL", "WRITERS"},
            mode = EnumSource.Mode.EXCLUDE)
    void theMeanMemberSendsAboutAsMuchInALargerFleet(Use use) {
        double small = new Fleet(use, 10, 1, false).rest().bytes().mean();
        double large = new Fleet(use, 40, 1, false).rest().bytes().mean();
        // Writes change from mail to gossip above 32 members.
        double allowed = use == Use.WRITES ? 2 : 1.5;
        assertTrue(large < allowed * small, small + " bytes a second among 10, and " + large + " among 40");
    }
}
