package dev.hearsay.node.topic;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.node.runtime.EnumCounters;
import dev.hearsay.node.runtime.HeapBudget;
import dev.hearsay.node.runtime.NodeLoop;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The frames that a parent owes its child. */
class EdgeTest {
    private static final StreamId STREAM = new StreamId("prices", "publisher", 1);
    private static final Batch LONG_MESSAGE = Batch.of(new byte[20_000]);
    private static final Batch THREE = Batch.of(List.of(new byte[1], new byte[2], new byte[3]));

    private final TopicContext context = frozenContext();
    private final MessageLog log = new MessageLog(context.retention());
    private final Edge edge = new Edge(context, STREAM, log, () -> 1, () -> {}, "child");

    @SuppressWarnings("NullAway") // The loop runs no task, so nothing reaches links or the directory.
    private static TopicContext frozenContext() {
        NodeLoop loop = (NodeLoop) Proxy.newProxyInstance(
                NodeLoop.class.getClassLoader(), new Class<?>[] {NodeLoop.class}, (proxy, method, args) -> 0L);
        EnumCounters<TopicCount> counters = new EnumCounters<>("", TopicCount.class);
        return new TopicContext(
                loop,
                null,
                null,
                new FrameScheduler(loop, null, member -> {}),
                new PublishLimit(loop, () -> {}),
                counters,
                new Retention(counters, MessageConfig.DEFAULTS, new HeapBudget(Long.MAX_VALUE), () -> 0));
    }

    private List<String> frames() {
        List<String> frames = new ArrayList<>();
        while (edge.hasFrame()) {
            TopicHead head = requireNonNull(TopicHead.decode(edge.takeFrame().head()));
            frames.add(head.type() + " " + head.sequence());
        }
        return frames;
    }

    private void graft(long from) {
        edge.onGraft(new TopicHead(TopicHead.Type.GRAFT, STREAM, 1, from, from, 0, 0));
    }

    @Test
    void aGraftInsideABatchGetsTheRestOfIt() {
        log.restartAt(1, 0);
        log.append(THREE, 0);
        log.append(THREE, 0);
        graft(2);
        assertEquals(List.of("PUSHING 2", "BATCH 2", "BATCH 4"), frames());
        graft(3);
        assertEquals(List.of("PUSHING 3", "GOSSIP 3", "BATCH 4"), frames());
    }

    /** A child that has pruned and grafted again may lack what was pushed, and takes a later start for a gap. */
    @Test
    void pushingSkipsOnlyWhatTheLogHasLost() {
        log.restartAt(1, 0);
        log.append(LONG_MESSAGE, 0);
        graft(1);
        assertEquals(List.of("PUSHING 1", "GOSSIP 1"), frames());
        log.append(LONG_MESSAGE, 0);
        assertEquals(List.of("PUSHING 1", "GOSSIP 2"), frames());
        log.append(LONG_MESSAGE, 0);
        log.clear();
        log.append(LONG_MESSAGE, 0);
        assertEquals(List.of("PUSHING 4", "GOSSIP 4"), frames());
    }
}
