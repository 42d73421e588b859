package dev.hearsay.node.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.hearsay.api.Codec;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.Services;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A listener gets each message in order, or a gap in its place. */
@SuppressWarnings("FutureReturnValueIgnored") // What the subscribers hear is the result.
class TopicLossesTest implements OneSeed {
    private static final Duration MOMENT = Duration.ofSeconds(5);

    private SimulatedClusters pool =
            SimulatedClusters.of(3).seed(seed()).together().start();

    private List<String> subscribe(int node, Codec<String> codec) {
        List<String> heard = new ArrayList<>();
        pool.cluster(node).topic("prices", codec).subscribe(new TopicListener<>() {
            @Override
            public void onMessage(TopicMessage<String> message) {
                heard.add(message.payload());
            }

            @Override
            public void onGap(Gap gap) {
                heard.add("gap " + gap.first() + "-" + gap.last());
            }
        });
        return heard;
    }

    private void publish(String text, Duration thenRun) {
        pool.cluster(0).topic("prices", Codec.TEXT).publish(text);
        pool.run(thenRun);
    }

    @Test
    void aMessageThatWaitedInAPausedRelayDoesNotFollowTheNextSession() {
        subscribe(1, Codec.TEXT);
        publish("first", MOMENT);
        pool.pause(1);
        publish("old", Duration.ofMillis(100));
        pool.crash(0).restart(0).join("n2");
        pool.run(Duration.ofMillis(500));
        List<String> heard = subscribe(2, Codec.TEXT);
        pool.run(Duration.ofMillis(500));
        publish("new", Duration.ofMillis(900));
        pool.resume(1).run(Duration.ofMinutes(1));
        assertEquals(List.of("new", "gap 2-2"), heard);
    }

    @Test
    void aSubscriberThatWasAwayForLongerThanTheHistoryHearsOfTheGap() {
        subscribe(1, Codec.TEXT);
        List<String> heard = subscribe(2, Codec.TEXT);
        publish("a", MOMENT);
        pool.isolate(2);
        publish("b", Duration.ofSeconds(15));
        pool.crash(0).restart(0).join("n1");
        publish("c", Duration.ofMinutes(12));
        List<String> late = subscribe(0, Codec.TEXT);
        pool.heal().run(Duration.ofMinutes(3));
        assertEquals(
                List.of("a", "c", "gap 2-2", "gap 3-2"), heard.stream().sorted().toList());
        assertEquals(List.of(), late);
    }

    @Test
    void aMessageThatTheCodecCannotReadIsAGap() {
        List<String> heard = subscribe(1, new Codec<>() {
            @Override
            public byte[] encode(String value) {
                return Codec.TEXT.encode(value);
            }

            @Override
            public String decode(byte[] bytes) {
                return Integer.toString(Integer.parseInt(Codec.TEXT.decode(bytes)));
            }
        });
        List.of("1", "two", "3").forEach(text -> publish(text, MOMENT));
        assertEquals(List.of("1", "gap 2-2", "3"), heard);
        assertEquals("1", pool.cluster(1).stats().get("hearsay.topic_missed"));
    }

    @Test
    void subscriptionsHearOnAMemberWithAllTheServicesItMayHave() {
        for (int i = 0; i < Services.MAX_SERVICES; i++) {
            pool.await(pool.cluster(1).services().register(Service.of("s" + i, 80)), MOMENT);
        }
        for (int i = 0; i < 100; i++) {
            pool.cluster(1).topic("t" + i).subscribe(message -> {});
        }
        List<String> heard = subscribe(1, Codec.TEXT);
        publish("a", MOMENT);
        assertEquals(List.of("a"), heard);
    }

    @Test
    void tenTimesTheTopicsCostAboutTenTimesAsMuch() {
        allocationFor(100);
        long few = allocationFor(100);
        long many = allocationFor(1000);
        assertTrue(many < 20 * few, many + " bytes for 1,000 topics, " + few + " for 100");
    }

    private long allocationFor(int topics) {
        pool = SimulatedClusters.of(2).seed(seed()).together().start();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < 2 * topics; i++) {
            pool.cluster(i % 2).topic("t" + i / 2).subscribe(message -> {});
            pool.run(Duration.ofMillis(1));
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
