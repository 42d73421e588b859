package dev.hearsay.node.arrival;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.JoinResult;
import dev.hearsay.node.join.SeedOutcome;
import dev.hearsay.node.runtime.SeedAnswer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeedCountTest {
    /** Each outcome is a seed of one letter, a plus if the address has answered or = if this member has, and the address. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a+10.0.0.1:1 a+[fd00::1]:1 b-10.0.0.2:1               | 1 | 2 | false
            a+10.0.0.1:1 a-[fd00::1]:1                            | 1 | 1 | false
            a-10.0.0.1:1 a-10.0.0.2:1 a+[fd00::1]:1 a+[fd00::2]:1 | 2 | 2 | false
            b+10.0.0.1:1 a+10.0.0.1:1 a+[fd00::1]:1 c-10.0.0.2:1  | 1 | 2 | false
            a+10.0.0.1:1 b-[fd00::2]:1                            | 1 | 2 | false
            a+10.0.0.1:1 b- c-                                    | 1 | 3 | false
            a+127.0.0.1:1 a-[::1]:1 b-127.0.0.1:2                 | 1 | 2 | true
            a+127.0.0.1:1 b-127.0.0.1:2 c-                        | 1 | 3 | false
            a-                                                    | 0 | 1 | false
            a=127.0.1.1:1 a=10.0.0.1:1 b-10.0.0.2:1               | 1 | 2 | false
            a=127.0.1.1:1 b-10.0.0.2:1                            | 1 | 2 | false
            a=10.0.0.1:1 a=10.1.0.1:1 b-10.0.0.2:1                | 1 | 2 | false
            a=127.0.0.1:1 b=10.0.0.1:1 c-10.0.0.2:1               | 1 | 2 | false
            a=10.0.0.1:1 b=[fd00::1]:1 c-10.0.0.2:1               | 1 | 2 | false
            a=10.0.0.1:1 a-10.0.0.2:1 a=[fd00::1]:1 a-[fd00::2]:1 | 1 | 2 | false
            a-10.0.0.1:1 a-10.0.0.2:1 a=[fd00::1]:1 a+[fd00::2]:1 | 2 | 2 | false
            ax127.0.1.1:1 a=10.0.0.1:1 b+10.0.0.2:1 c-10.0.0.3:1  | 2 | 3 | false
            """)
    void hostCountsOnce(String outcomes, int answered, int hosts, boolean onLoopback) {
        SeedCount count = SeedCount.of(outcomes(outcomes), seed -> false);
        assertEquals(
                List.of(answered, 0, hosts, onLoopback),
                List.of(count.answered(), count.broken(), count.hosts(), count.onLoopback()));
    }

    /** The seed r has a ready name that lists nobody. An x stands for a refused connection. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            r+10.0.0.1:1 rx10.0.0.2:1 rx10.0.0.3:1                | true  | ''
            r+10.0.0.1:1 rx10.0.0.2:1 rx10.0.0.3:1 r-10.0.0.4:1   | false | 10.0.0.4:1
            r+10.0.0.1:1 rx10.0.0.2:1 a-10.0.0.3:1                | false | 10.0.0.3:1
            r+10.0.0.1:1 rx10.0.0.2:1 ax10.0.0.3:1                | true  | ''
            r+10.0.0.1:1 rx10.0.0.2:1 a-                          | true  | ''
            r+10.0.0.1:1 rx10.0.0.2:1 r-[fd00::1]:1 r-[fd00::2]:1 | true  | ''
            r+10.0.0.1:1 r-10.0.0.2:1 r+[fd00::1]:1 r-[fd00::2]:1 | false | 10.0.0.2:1 [fd00::2]:1
            a+10.0.0.1:1 ax10.0.0.2:1 a-10.0.0.3:1                | false | 10.0.0.3:1
            """)
    void brokenHostsCountOnlyWhileNoHostIsSilent(String outcomes, boolean majority, String silent) {
        SeedCount count = SeedCount.of(outcomes(outcomes), "r"::equals);
        assertEquals(majority, count.isMajorityWithBroken());
        assertEquals(silent, String.join(" ", count.silent()));
    }

    private static List<SeedOutcome> outcomes(String text) {
        return Stream.of(text.split(" ")).map(SeedCountTest::outcome).toList();
    }

    private static SeedOutcome outcome(String text) {
        SeedAnswer kind = switch (text.charAt(1)) {
            case '+' -> SeedAnswer.JOINED;
            case '=' -> SeedAnswer.SELF;
            case 'x' -> SeedAnswer.PORT_CLOSED;
            default -> SeedAnswer.ABSENT;
        };
        boolean joined = kind == SeedAnswer.JOINED;
        return new SeedOutcome(
                new JoinResult.Seed(text.substring(0, 1), text.substring(2), joined, 0, joined ? "" : "refused", false),
                kind,
                true);
    }
}
