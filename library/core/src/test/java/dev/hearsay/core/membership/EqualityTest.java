package dev.hearsay.core.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Versions;
import java.lang.reflect.RecordComponent;
import org.junit.jupiter.api.Test;

class EqualityTest {
    @Test
    void recordsWithWrittenOutMethodsCompareEveryComponent() throws Exception {
        Versions other = new Versions(9, 9, 9, 9, 9, 9);
        MemberClaim a =
                new MemberClaim("a", 1, Address.of(new byte[4], 1), Bytes.of("a"), Versions.SERF, MemberState.ALIVE);
        MemberClaim b = new MemberClaim("b", 2, Address.of(new byte[4], 2), Bytes.of("b"), other, MemberState.DEAD);
        assertEachComponentCounts(Versions.SERF, other);
        assertEachComponentCounts(a, b);
        assertEachComponentCounts(new Member(a, false, false, 1), new Member(b, true, true, 2));
    }

    private static void assertEachComponentCounts(Record one, Record other) throws Exception {
        RecordComponent[] components = one.getClass().getRecordComponents();
        assertEquals(one, mix(one, other, -1));
        assertEquals(one.hashCode(), mix(one, other, -1).hashCode());
        for (int i = 0; i < components.length; i++) {
            assertNotEquals(one, mix(one, other, i), components[i].getName());
        }
    }

    /** Returns a copy of the first record, with that component of the other. */
    private static Record mix(Record one, Record other, int changed) throws Exception {
        RecordComponent[] components = one.getClass().getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] = components[i].getAccessor().invoke(i == changed ? other : one);
        }
        return one.getClass().getConstructor(types).newInstance(values);
    }
}
