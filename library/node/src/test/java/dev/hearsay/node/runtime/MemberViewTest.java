package dev.hearsay.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Versions;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.core.membership.MemberState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemberViewTest {
    private final MemberView first =
            MemberView.of(snapshot(0, member("f", 1), member("b", 1), member("d", 1), member("c", 1)), null);

    @Test
    void eachMemberIsFoundByNameAndNobodyElse() {
        for (ClusterMember member : first.ordered()) {
            assertEquals(Optional.of(member), first.find(member.name()));
        }
        for (String stranger : List.of("a", "e", "g")) {
            assertEquals(Optional.empty(), first.find(stranger));
        }
    }

    @Test
    void theNextViewHasTheChangesAndSharesTheRest() {
        MemberView next = MemberView.of(
                snapshot(1, member("g", 1), member("f", 1), member("d", 2), member("a", 1), member("c", 1)), first);
        assertEquals(
                List.of("a1", "c1", "d2", "f1", "g1"),
                next.ordered().stream().map(m -> m.name() + m.incarnation()).toList());
        for (String unchanged : List.of("c", "f")) {
            assertSame(first.find(unchanged).orElseThrow(), next.find(unchanged).orElseThrow());
        }
    }

    private static PublishedView snapshot(long version, Member... members) {
        return new PublishedView(members[0], version, List.of(members), members.length, null);
    }

    private static Member member(String name, long incarnation) {
        Address address = Address.ipv4(10, 0, 0, 1, 7946);
        return new Member(
                new MemberClaim(name, incarnation, address, Bytes.EMPTY, Versions.SERF, MemberState.ALIVE), false, 0);
    }
}
