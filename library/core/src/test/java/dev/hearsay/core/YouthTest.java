package dev.hearsay.core;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How a young node passes on arrivals. Between 10 and 99 members, a full repetition is eight sends. */
class YouthTest {
    private Script script = new Script(Config.lan());

    @Test
    void aYoungNodeRepeatsAListAsOftenAsInTheSmallestCluster() {
        join(20);
        assertEquals(4, sends("alive n20@"));
    }

    @Test
    void withoutPushPullsANodeRepeatsArrivalsInFullFromTheStart() {
        script = new Script(
                Config.lan().toBuilder().pushPullInterval(Duration.ZERO).build());
        join(20);
        assertEquals(8, sends("alive n20@"));
    }

    @Test
    void aYoungNodeRepeatsARumorInFull() {
        join(20);
        script.run("alive n21 1");
        assertEquals(8, sends("alive n21@"));
    }

    @Test
    void aYoungSeedMailsItsNewcomerToAllAndRepeatsTheArrivalInFull() {
        join(60);
        assertEquals(
                60,
                script.run("request n61@1=ALIVE").stream()
                        .filter(line -> line.contains("alive n61@"))
                        .count());
        assertEquals(8, sends("alive n61@"));
    }

    @Test
    void theStartOfALongFirstListIsNotRepeatedEvenIfGossipOvertakesTheList() {
        script.run("start");
        script.run("alive n201 1");
        receiveList(200);
        assertEquals(0, sends("alive n100@"));
    }

    @Test
    void fewSendsGoToMembersThatHaveLeftALargeCluster() {
        join(180);
        IntStream.rangeClosed(100, 180).forEach(i -> script.run("dead n" + i + " 1 n" + i));
        var packets = IntStream.range(0, 100)
                .boxed()
                .flatMap(round -> script.run("gossip").stream())
                .filter(line -> line.startsWith("send"))
                .toList();
        long wasted = packets.stream()
                .filter(line -> line.matches("send \\S*[n.]1\\d\\d\\b.*"))
                .count();
        assertTrue(5 * wasted < packets.size(), wasted + " of " + packets.size());
    }

    private void join(int members) {
        script.run("start");
        receiveList(members);
    }

    private void receiveList(int members) {
        script.run("join n2");
        script.run(IntStream.rangeClosed(2, members)
                .mapToObj(i -> "n" + i + "@1=ALIVE")
                .collect(joining(" ", "reply ", "")));
    }

    private long sends(String news) {
        long sent = 0;
        for (int round = 0; round < 100; round++) {
            sent += script.run("gossip").stream()
                    .filter(line -> line.contains(news))
                    .count();
        }
        return sent;
    }
}
