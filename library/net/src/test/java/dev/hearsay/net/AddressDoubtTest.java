package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AddressDoubtTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void a_node_that_is_pinged_never_looks() {
        assertEquals(List.of(), looks(SECOND, 600, second -> second, second -> true));
    }

    @Test
    void a_member_looks_two_seconds_after_the_last_ping_and_goes_on_until_the_next() {
        assertEquals(
                List.of(102, 104, 106),
                looks(SECOND, 200, second -> second <= 107 ? Math.min(second, 100) : second, second -> true));
    }

    @Test
    void a_longer_period_allows_a_longer_silence() {
        assertEquals(List.of(10, 20), looks(5 * SECOND, 25, second -> 0, second -> true));
    }

    @Test
    void a_lone_node_looks_ever_more_rarely_and_at_once_when_somebody_joins() {
        assertEquals(
                List.of(2, 6, 14, 30, 61, 121, 181, 200, 202),
                looks(SECOND, 203, second -> 0, second -> second >= 200));
    }

    /** The seconds at which a node looks that asks once a second. */
    private static List<Integer> looks(long period, int seconds, IntUnaryOperator pings, IntPredicate pressing) {
        AddressCheckTimer doubt = new AddressCheckTimer(period, 0);
        return IntStream.rangeClosed(1, seconds)
                .filter(second -> doubt.raised(pings.applyAsInt(second), pressing.test(second), second * SECOND))
                .boxed()
                .toList();
    }
}
