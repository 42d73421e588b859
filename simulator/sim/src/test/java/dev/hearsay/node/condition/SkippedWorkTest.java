package dev.hearsay.node.condition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Condition;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Work that the application skips, and that no caller hears of, raises a condition. */
class SkippedWorkTest implements OneSeed {
    private static final Duration MOMENT = Duration.ofSeconds(5);

    /** Writes any text, but reads only numbers. */
    private static final Codec<String> DIGITS = new Codec<>() {
        @Override
        public byte[] encode(String value) {
            return Codec.TEXT.encode(value);
        }

        @Override
        public String decode(byte[] bytes) {
            return Integer.valueOf(Codec.TEXT.decode(bytes)).toString();
        }
    };

    private final SimulatedClusters clusters =
            SimulatedClusters.of(2).seed(seed()).together().start();
    private final Cluster member = clusters.cluster(0);
    private final Cluster other = clusters.cluster(1);

    private List<String> conditions() {
        return member.conditions().current().stream().map(Condition::name).toList();
    }

    /** The fixture passes a callback's exception on to the test. */
    private void runIntoTheException() {
        assertThrows(InvariantViolation.class, () -> clusters.run(MOMENT));
    }

    @Test
    void jobThatThrowsIsReportedAndTheRemedyRepeatsItsRun() {
        AtomicInteger runs = new AtomicInteger();
        member.leases().withClaims().every("report", Duration.ofDays(1), claim -> {
            if (runs.incrementAndGet() == 1) {
                throw new IllegalStateException("the database refuses");
            }
        });
        runIntoTheException();
        assertEquals(List.of("job_incomplete", "callback_failed"), conditions());
        String remedy = member.conditions().current().get(0).remedy();
        assertTrue(remedy.endsWith("from the map hearsay.cooldowns"), remedy);

        other.state().map("hearsay.cooldowns", Codec.TEXT).remove("report").join();
        clusters.run(Duration.ofMinutes(4));
        assertEquals(2, runs.get());
        assertEquals(List.of(), conditions());
    }

    @Test
    void listenerThatThrowsIsReported() {
        member.topic("prices", Codec.TEXT).subscribe(message -> {
            throw new IllegalStateException("the database refuses");
        });
        clusters.run(MOMENT);
        var _ = other.topic("prices", Codec.TEXT).publish("1");
        runIntoTheException();
        assertEquals(List.of("callback_failed"), conditions());
    }

    @Test
    void gapIsReportedButALateSubscriptionIsNot() {
        other.topic("prices", Codec.TEXT).publish("1").join();
        clusters.run(Duration.ofMinutes(20));
        List<String> heard = new ArrayList<>();
        member.topic("prices", DIGITS).subscribe(10, message -> heard.add(message.payload()));
        clusters.run(MOMENT);
        other.topic("prices", Codec.TEXT).publish("2").join();
        clusters.run(MOMENT);
        assertTrue(heard.contains("2"));
        assertEquals(List.of(), conditions());

        other.topic("prices", Codec.TEXT).publish("three").join();
        clusters.run(MOMENT);
        assertEquals(List.of("messages_missed"), conditions());
    }

    @Test
    void valueThatAWatcherMissesIsReported() {
        member.state().memberValue("stock", Codec.TEXT).set("1").join();
        other.state().memberValue("stock", Codec.TEXT).set("two").join();
        clusters.run(MOMENT);
        assertEquals(List.of(), conditions());
        member.state()
                .memberValue("stock", DIGITS)
                .watch(values -> assertEquals(Map.of(member.self().name(), "1"), values));
        clusters.run(MOMENT);
        assertEquals(List.of("values_unreadable"), conditions());
    }
}
