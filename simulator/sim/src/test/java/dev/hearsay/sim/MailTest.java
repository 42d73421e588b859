package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.dissemination.Dissemination;
import dev.hearsay.seeds.OneSeed;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A member's own news goes straight to all of a small pool, and gossip repairs what that misses. */
class MailTest implements OneSeed {
    private static final Duration HOP = Duration.ofMillis(1);

    private final Set<SimNode> heard = new HashSet<>();

    enum News {
        EVENT,
        METADATA;

        void tell(Simulation sim) {
            if (this == EVENT) {
                sim.command(0, "fire", (core, now, out) -> core.fire("deploy", Bytes.EMPTY, false, now, out));
            } else {
                sim.updateMeta(0, Bytes.of((byte) 7));
            }
        }
    }

    private Simulation pool(int members) {
        Simulation sim = Simulation.of(members)
                .seed(seed())
                .network(Network.fixed(HOP))
                .warm()
                .unchecked()
                .start()
                .run(Duration.ofSeconds(2));
        return sim.listen(new Simulation.Listener() {
            @Override
            public void onEvent(SimNode node, Event event) {
                if (event instanceof Event.UserEvent || event instanceof Event.MemberUpdated) {
                    heard.add(node);
                }
            }
        });
    }

    @ParameterizedTest
    @EnumSource(News.class)
    void all_of_a_small_pool_hear_after_one_hop_and_few_repeat_it_at_once(News news) {
        Simulation sim = pool(Dissemination.SMALL_POOL);
        long before = packets(sim);

        news.tell(sim);

        sim.run(HOP.plusNanos(1));
        assertEquals(Dissemination.SMALL_POOL, heard.size());
        sim.run(Duration.ofMillis(8));
        long sent = packets(sim) - before;
        assertTrue(sent < 2 * Dissemination.SMALL_POOL, sent + " packets");
    }

    @ParameterizedTest
    @EnumSource(News.class)
    void a_member_that_the_mail_misses_hears_within_twenty_milliseconds(News news) {
        Simulation sim = pool(20);
        sim.cut(sim.nodes(0, 1), sim.nodes(5, 6));

        news.tell(sim);

        sim.run(Duration.ofMillis(20));
        assertEquals(20, heard.size());
    }

    @ParameterizedTest
    @EnumSource(News.class)
    void in_a_larger_pool_gossip_does_not_wait(News news) {
        Simulation sim = pool(Dissemination.SMALL_POOL + 1);

        news.tell(sim);

        sim.run(Duration.ofMillis(10));
        assertEquals(Dissemination.SMALL_POOL + 1, heard.size());
    }

    private static long packets(Simulation sim) {
        return sim.nodes().stream().mapToLong(SimNode::packetsSent).sum();
    }
}
