package dev.hearsay.boot;

import static dev.hearsay.boot.Fixtures.eventually;
import static dev.hearsay.boot.Fixtures.node;
import static dev.hearsay.boot.Fixtures.runner;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.spring.HearsayCustomizer;
import dev.hearsay.spring.HearsayListener;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A listener that falls behind ends with the truth, or is told of a gap. */
class SlowListenersTest {
    private static final int MANY = 3 * Cluster.Listener.MAX_PENDING;

    static class Mirror {
        final CountDownLatch stalled = new CountDownLatch(1);
        final Set<String> keys = ConcurrentHashMap.newKeySet();
        private final Cluster cluster;

        Mirror(Cluster cluster) {
            this.cluster = cluster;
        }

        @HearsayListener("prices")
        void change(StateChange change) throws InterruptedException {
            stalled.await();
            keys.add(change.key().text());
        }

        @HearsayListener("prices")
        void reload(Gap gap) {
            keys.addAll(cluster.state().map("prices", Codec.TEXT).all().keySet());
        }
    }

    @Test
    void a_slow_mirror_ends_with_all_keys() {
        runner().withBean(Mirror.class).run(context -> {
            Map<String, String> prices = new HashMap<>();
            IntStream.range(0, MANY).forEach(i -> prices.put("key" + i, ""));
            node(context).state().map("prices", Codec.TEXT).putAll(prices).join();
            Mirror mirror = context.getBean(Mirror.class);
            mirror.stalled.countDown();
            eventually(() -> assertThat(mirror.keys.size()).isEqualTo(MANY));
        });
    }

    static class Roster {
        final CountDownLatch stalled = new CountDownLatch(1);
        final AtomicLong missed = new AtomicLong();

        @HearsayListener
        void change(MemberEvent event) throws InterruptedException {
            stalled.await();
        }

        @HearsayListener
        void miss(Gap gap) {
            missed.addAndGet(gap.count());
        }
    }

    @Test
    void a_slow_listener_of_members_is_told_of_its_gap() {
        runner().withBean(Roster.class).run(context -> {
            Cluster cluster = node(context);
            IntStream.range(0, MANY).forEach(i -> cluster.tag("count", String.valueOf(i)));
            cluster.removeTag("count").join();
            Roster roster = context.getBean(Roster.class);
            roster.stalled.countDown();
            eventually(() -> assertThat(roster.missed).hasPositiveValue());
        });
    }

    static class Late {
        final AtomicLong heard = new AtomicLong();
        final AtomicLong missed = new AtomicLong();

        Late(Cluster cluster) {
            IntStream.range(0, MANY).forEach(i -> cluster.topic("news").publish(new byte[0]));
            cluster.topic("news").subscribers().join();
        }

        @HearsayListener("news")
        void hear(TopicMessage<byte[]> message) {
            heard.incrementAndGet();
        }

        @HearsayListener
        void miss(Gap gap) {
            missed.addAndGet(gap.count());
        }
    }

    @Test
    void messages_beyond_the_backlog_of_the_start_are_a_gap() {
        // On the node's own thread, messages reach the backlog before the constructor returns.
        runner().withBean("direct", HearsayCustomizer.class, () -> builder -> builder.executor(Runnable::run))
                .withBean(Late.class)
                .run(context -> {
                    Late late = context.getBean(Late.class);
                    eventually(() ->
                            assertThat(late.heard.get() + late.missed.get()).isEqualTo(MANY));
                    assertThat(late.missed).hasPositiveValue();
                });
    }
}
