package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Delegate;
import dev.hearsay.api.KeyResult;
import dev.hearsay.core.Config;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.wire.GossipKey;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What a callback throws, or returns instead of something, costs what it was asked for, and a line in the log, not one each time. */
class RubbishFromCallbacksTest {
    private static final int SECONDS = 20;

    private final Nodes nodes = new Nodes();

    @AfterEach
    void stop() {
        nodes.close();
    }

    /** Collects what that class logs while the action runs. */
    private static int linesOf(Class<?> type, Action action) throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(type);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        try {
            action.run();
            return lines.list.size();
        } finally {
            logger.detachAppender(lines);
        }
    }

    @FunctionalInterface
    private interface Action {
        void run() throws Exception;
    }

    @Test
    void a_listener_that_always_throws_is_one_line() throws Exception {
        Cluster node = nodes.start("throws-always");
        int events = 100;
        CountDownLatch heard = new CountDownLatch(events);
        node.onUserEvent(event -> {
            heard.countDown();
            throw new IllegalStateException("thrown on purpose by a test");
        });

        int lines = linesOf(Callbacks.class, () -> {
            for (int i = 0; i < events; i++) {
                node.event("e" + i, new byte[0]).get(SECONDS, TimeUnit.SECONDS);
            }
            assertTrue(heard.await(SECONDS, TimeUnit.SECONDS));
        });

        assertEquals(1, lines);
    }

    @Test
    void a_delegate_without_a_state_costs_the_exchange_its_state() throws Exception {
        Delegate stateless = new Delegate() {
            @Override
            public byte[] localState(boolean join) {
                return null;
            }
        };
        Cluster one = nodes.start(Nodes.builder("stateless-1"), builder -> builder.startMemberlist(stateless));
        Cluster other = nodes.start(Nodes.builder("stateless-2"), builder -> builder.startMemberlist(stateless));

        for (int i = 0; i < 3; i++) {
            Nodes.join(one, other);
        }

        assertFalse(one.closed().isDone() || other.closed().isDone(), "a node has broken");
        assertEquals(2, one.members().size());
    }

    @Test
    void keys_that_cannot_be_kept_are_an_error_in_the_answer() throws Exception {
        GossipKey key = GossipKey.parse("MDEyMzQ1Njc4OWFiY2RlZg==");
        GossipKey next = GossipKey.parse("ZmVkY2JhOTg3NjU0MzIxMA==");
        // A query has 16 gossip intervals for its answers.
        Config patient =
                Config.lan().toBuilder().gossipInterval(Duration.ofSeconds(1)).build();
        Cluster node = nodes.start(Nodes.builder("keeps-nothing")
                .config(patient)
                .encrypt(key.toBase64())
                .keyringStore(keys -> {
                    throw new IllegalStateException("thrown on purpose by a test");
                }));

        KeyResult result = KeyChanges.failed(node.keys().install(next));

        assertEquals(1, result.errors());
        assertEquals(Map.of("keeps-nothing", "thrown on purpose by a test"), result.messages());
    }
}
