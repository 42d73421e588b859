package dev.hearsay.gossipsub.router;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.Scoring;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each bound holds, and counts what it drops. */
class LimitsTest {
    private final Script script = new Script();

    private void run(String... commands) {
        Stream.of(commands).forEach(script::run);
    }

    private static String numbered(String prefix, int count, String separator) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).collect(Collectors.joining(separator));
    }

    private static long count(List<String> effects, String prefix) {
        return effects.stream()
                .flatMap(line -> Stream.of(line.split(" ")))
                .filter(word -> word.startsWith(prefix))
                .count();
    }

    private void assertDropped(long count, DropReason reason) {
        assertEquals(count, script.router().dropped(reason), reason.name());
    }

    @Test
    void aNeighborHasAThousandTopicsOfBoundedLength() {
        run(
                "connect a",
                "a: subscribe " + "x".repeat(257),
                "a: subscribe " + numbered("t", 1002, " "),
                "a: graft more");
        assertEquals(1000, script.router().topicsOf(Script.peer("a")).size());
        assertDropped(4, DropReason.TOPIC_LIMIT);
    }

    @Test
    void aNeighborIsAskedForFiveThousandMessagesInAHeartbeat() {
        run("join tx", "connect a");
        assertEquals(5000, count(script.run("a: ihave tx " + numbered("#", 6000, " ")), "#"));
        assertEquals(List.of(), script.run("a: ihave tx more"));
        assertDropped(2, DropReason.IHAVE_LIMIT);
        run("wait 1");
        assertEquals(List.of("to a: iwant more"), script.run("a: ihave tx more"));
    }

    @Test
    void theEleventhAnnouncementInAHeartbeatIsDropped() {
        run("join tx", "connect a");
        IntStream.range(0, 10)
                .forEach(i -> assertEquals(1, script.run("a: ihave tx m" + i).size()));
        assertEquals(List.of(), script.run("a: ihave tx m10"));
        assertDropped(1, DropReason.IHAVE_LIMIT);
    }

    @Test
    void aNeighborHearsOfFiveThousandMessagesInAHeartbeat() {
        run("config mesh 0 0 0", "join tx", "connect a on tx");
        IntStream.range(0, 5500).forEach(i -> run("publish tx #" + i));
        assertEquals(5000, count(script.run("wait 1"), "#"));
    }

    @Test
    void aNeighborDeclinesAThousandMessagesInAHeartbeat() {
        run("join tx", "connect a on tx");
        IntStream.range(0, 1001).forEach(i -> run("publish tx m" + i));
        assertEquals(
                1000, script.run("a: idontwant " + numbered("m", 1001, " ")).size());
        assertDropped(1, DropReason.IDONTWANT_LIMIT);
    }

    @Test
    void longIdsAreDroppedWhereverTheyAppear() {
        String id = "x".repeat(MessageId.MAX_LENGTH + 1);
        run("join tx", "connect a on tx");
        for (String frame : List.of("ihave tx ", "idontwant ", "valid tx ")) {
            assertEquals(List.of(), script.run("a: " + frame + id));
        }
        assertDropped(3, DropReason.BAD_ID);
        assertThrows(IllegalArgumentException.class, () -> run("publish tx " + id));
    }

    @Test
    void sixteenPeersAreSuggestedAndBelieved() {
        run("config seed", "join tx", "connect " + numbered("#", 20, ",") + " record on tx", "connect s seed");
        assertEquals(16, count(script.run("connect a on tx"), "#"));
        assertEquals(16, count(script.run("s: prune tx 60 " + numbered("%", 20, " ")), "%"));
        assertDropped(1, DropReason.EXCHANGE_LIMIT);
    }

    @Test
    void aSeedAnswersFourTopicsOfANeighborInAHeartbeatAndTheOthersLater() {
        String topics = numbered("#", 6, " ");
        run("config seed", "connect a record on " + topics);
        assertEquals(4, count(script.run("connect b on " + topics), "#"));
        assertEquals(2, count(script.run("wait 1"), "#"));
    }

    @Test
    void aBackoffLastsAnHourAtMost() {
        run("join tx", "connect a on tx", "a: prune tx -1");
        assertEquals(List.of(), script.run("wait 3600"));
        assertTrue(script.run("wait 3").contains("to a: graft tx"));
    }

    @Test
    void sharedTablesDropTheirOldestEntries() {
        run("config bounds 3 600 2 1", "join tx", "connect a,b,c on tx", "traffic tx 1 5 a", "a: ihave tx x y z");
        run("disconnect b", "disconnect c");
        assertEquals(new Footprint(3, 2 * 270, 2, 1), script.router().footprint());
        assertDropped(2, DropReason.SEEN_FULL);
        assertDropped(3, DropReason.CACHE_FULL);
        assertDropped(1, DropReason.REQUESTS_FULL);
        assertDropped(1, DropReason.RETAINED_FULL);
        run("wait 600");
        assertEquals(new Footprint(0, 0, 0, 0), script.router().footprint());
    }

    @Test
    void wrongSettingsAreRefusedWithTheirValues() {
        assertEquals(
                "the mesh must satisfy 0 <= low <= target <= high, but is 7, 6, 12",
                assertThrows(IllegalArgumentException.class, () -> run("config mesh 7 6 12"))
                        .getMessage());
        assertThrows(IllegalArgumentException.class, () -> run("join tx -1"));
        assertThrows(
                IllegalArgumentException.class, () -> RouterConfig.builder().heartbeat(Duration.ZERO));
        assertThrows(IllegalArgumentException.class, () -> Scoring.defaults().withThresholds(-3, -2, -1));
        assertThrows(IllegalArgumentException.class, () -> Scoring.defaults().withInvalidPenalty(Double.NaN));
        assertThrows(IllegalArgumentException.class, () -> Scoring.defaults().withReportPenalty(-1));
        assertThrows(IllegalArgumentException.class, () -> Scoring.defaults().withPeersPerAddress(0));
    }
}
