package dev.hearsay.node.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class MemberDigestTest {
    @Property
    void memberThatTheDigestsMapLacksIsNeverShared(@ForAll long seed) {
        Random random = new Random(seed);
        List<String> all = members(random.nextInt(100));
        List<String> theirs = all.stream().filter(any -> random.nextInt(10) > 0).toList();
        List<String> ours = all.stream().filter(any -> random.nextInt(10) > 0).toList();
        assertTrue(theirs.containsAll(MemberDigest.of(theirs).shared(ours)));
    }

    @Test
    void oneMissingMemberHidesOnlyItsBucket() {
        MemberDigest digest = MemberDigest.of(members(400));
        assertEquals(20, digest.sums().size());
        assertEquals(members(400), digest.shared(members(400)));
        assertTrue(digest.shared(members(401)).size() > 360);
    }

    @Test
    void emptyDigestSharesNoMember() {
        assertEquals(List.of(), MemberDigest.NONE.shared(members(5)));
    }

    @Test
    void sumsAreThoseOfTheManual() {
        assertEquals(
                List.of(0x50095ab3, 0x0b770234), MemberDigest.of(members(5)).sums());
    }

    private static List<String> members(int count) {
        return IntStream.range(0, count).mapToObj(i -> "n" + i).toList();
    }
}
