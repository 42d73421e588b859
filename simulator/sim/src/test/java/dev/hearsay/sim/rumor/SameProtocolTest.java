package dev.hearsay.sim.rumor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.Event;
import dev.hearsay.core.Message;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** A rumor against a user event in a {@link Simulation}, whose nodes are whole. */
@Tag("slow")
class SameProtocolTest {
    private static final int NODES = 200;
    private static final int SEEDS = 100;
    private static final Bytes PAYLOAD = Bytes.of(new byte[32]);
    private static final Duration QUIET = Duration.ofHours(1);

    /** So seldom that nothing but gossip happens in the meantime. */
    private static final Config GOSSIP = Config.lan().toBuilder()
            .gossipFanout(2)
            .protocolPeriod(QUIET)
            .pushPullInterval(QUIET)
            .reconnectInterval(QUIET)
            .guards(0)
            .build();

    private static final Network LINKS = Network.fixed(Duration.ofMillis(1)).withLoss(0.1);

    /** What happened to the event, over all seeds. */
    private static final class Seen implements Simulation.Listener {
        private final List<Long> delays = new ArrayList<>();
        private long copies;
        private Simulation sim = Simulation.of(1).start();

        void whole(long seed) {
            sim = Simulation.of(NODES)
                    .seed(seed)
                    .config(GOSSIP)
                    .network(LINKS)
                    .warm()
                    .unchecked()
                    .start();
            sim.listen(this);
            sim.command(0, "fire", (core, now, out) -> core.fire(RumorSpread.NAME, PAYLOAD, false, now, out));
            sim.run(Duration.ofSeconds(5));
        }

        void rumor(long seed) {
            RumorResult result = RumorSpread.of(NODES)
                    .seed(seed)
                    .config(GOSSIP)
                    .network(LINKS)
                    .start()
                    .untilSilent()
                    .result();
            for (int i = 1; i <= result.informed(); i++) {
                delays.add(result.curve().nanosUntil(i));
            }
            copies += result.packets();
        }

        @Override
        public void onEvent(SimNode node, Event event) {
            if (event instanceof Event.UserEvent) {
                delays.add(sim.now().toNanos());
            }
        }

        @Override
        public void onSent(SimNode from, Address to, Message message) {
            if (message instanceof Message.Compound all) {
                all.parts().forEach(part -> onSent(from, to, part));
            } else if (message instanceof Message.UserEvent) {
                copies++;
            }
        }

        double shareWithin(double millis) {
            return (double) delays.stream().filter(d -> d <= millis * 1e6).count() / delays.size();
        }
    }

    /**
     * Whoever hears sends to the transmit limit of 12, and the first mails to 32 besides. With 10 % loss, n e^-10.8 = 0.004 do not hear in
     * a run. The delays have the same distribution: at no time does the share of those that have heard differ by more than 0.02. (Seen in
     * 200 runs: 0.005.)
     */
    @Seeded(SEEDS)
    void a_rumor_spreads_as_a_user_event_does_among_whole_nodes(RandomSeeds seeds) {
        Seen whole = new Seen();
        Seen rumor = new Seen();
        for (long seed : seeds) {
            whole.whole(seed);
            rumor.rumor(seed);
        }
        int all = seeds.size() * NODES;
        for (Seen seen : List.of(whole, rumor)) {
            int informed = seen.delays.size();
            assertTrue(informed >= all - 5 * seeds.size() / SEEDS && informed <= all, () -> informed + " have heard");
            assertEquals(12L * informed + 32L * seeds.size(), seen.copies);
        }
        for (double millis = 0.5; millis < 300; millis *= 1.2) {
            double at = millis;
            double expected = whole.shareWithin(at);
            double share = rumor.shareWithin(at);
            assertEquals(expected, share, 0.02, () -> "after " + at + " ms");
        }
    }
}
