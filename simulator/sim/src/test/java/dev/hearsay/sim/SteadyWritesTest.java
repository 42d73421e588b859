package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.Write;
import dev.hearsay.seeds.OneSeed;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a steady flow of small writes costs, and how long each takes. */
class SteadyWritesTest implements OneSeed {
    private final Map<Long, Duration> writtenAt = new HashMap<>();
    private final List<Duration> delays = new ArrayList<>();
    private int written;

    private Simulation pool(int members) {
        Simulation sim = Simulation.of(members)
                .seed(seed())
                .warm()
                .unchecked()
                .delegates(node -> SharedStateTest.with(StateConfig.DEFAULTS))
                .start();
        return sim.listen(new Simulation.Listener() {
            @Override
            public void onEvent(SimNode node, Event event) {
                if (event instanceof Event.StateChanged changed && changed.after() != null) {
                    Duration first = writtenAt.putIfAbsent(changed.after().hash(), sim.now());
                    if (first != null) {
                        delays.add(sim.now().minus(first));
                    }
                }
            }
        });
    }

    /** Lets the members change a fact of 8 bytes in turn, and returns the packets that each has sent a second. */
    private long write(Simulation sim, int perSecond, int seconds) {
        delays.clear();
        long before = sim.totals().packets();
        for (int i = 0; i < perSecond * seconds; i++) {
            Bytes load =
                    Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(written).array());
            SharedStateTest.write(sim, written++ % sim.nodes().size(), new Write.Fact(Bytes.of((byte) 1), load));
            sim.run(Duration.ofSeconds(1).dividedBy(perSecond));
        }
        return (sim.totals().packets() - before) / sim.nodes().size() / seconds;
    }

    private void assertMedianDelayBelow(int millis) {
        Duration median = delays.stream().sorted().toList().get(delays.size() / 2);
        assertTrue(median.toMillis() < millis, "the median delay is " + median);
    }

    @Test
    void aHundredWritersCostEachMemberAHundredPacketsASecond() {
        Simulation sim = pool(100);
        write(sim, 100, 1);

        long packets = write(sim, 100, 2);

        assertTrue(packets <= 100, packets + " packets a second");
        assertMedianDelayBelow(200);
    }

    @Test
    void tenWritesASecondAreNotDelayedEvenSoonAfterASteadyFlow() {
        Simulation sim = pool(100);
        write(sim, 100, 1);
        sim.run(Duration.ofSeconds(1));

        write(sim, 10, 4);

        assertMedianDelayBelow(20);
    }

    @Test
    void aSmallPoolGetsASteadyFlowByMail() {
        Simulation sim = pool(20);

        long packets = write(sim, 100, 2);

        assertTrue(packets <= 300, packets + " packets a second");
        assertMedianDelayBelow(3);
    }

    @Test
    void aSteadyFlowReachesAllDespiteLoss() {
        Simulation sim = pool(50).loss(0.1);

        write(sim, 50, 3);

        sim.runUntil(() -> SharedStateTest.equal(sim), Duration.ofSeconds(5));
    }
}
