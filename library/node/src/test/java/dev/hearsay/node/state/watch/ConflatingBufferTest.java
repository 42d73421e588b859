package dev.hearsay.node.state.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateType;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.runtime.BufferPool;
import dev.hearsay.node.runtime.HeapBudget;
import dev.hearsay.node.state.view.KeyText;
import dev.hearsay.seeds.OneSeed;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConflatingBufferTest implements OneSeed {
    private final Map<Bytes, Bytes> truth = new HashMap<>();

    private StateNews write(int number, @Nullable String text) {
        Bytes key = KeyText.bytes("k" + number);
        Bytes after = text == null ? null : KeyText.bytes(text);
        Bytes before = after == null ? truth.remove(key) : truth.put(key, after);
        return new StateNews.Changed(new StateChange(StateType.MAP, "m", key, before, after, Instant.EPOCH, true), 0);
    }

    @ParameterizedTest
    @ValueSource(longs = {500, 1 << 20})
    void mirrorEndsWithTheMapAndEachChangeStartsFromTheLastOneHeard(long poolBytes) {
        Random random = new Random(seed());
        ConflatingBuffer buffer = new ConflatingBuffer(
                4, 1 << 20, BufferPool.ofListeners(new HeapBudget(0), poolBytes).open());
        Map<Bytes, Bytes> mirror = new HashMap<>();
        int unaccounted = 0;
        for (int step = 0; step < 10_000 || buffer.size() > 0; step++) {
            if (step < 10_000 && random.nextInt(10) < 6) {
                int key = random.nextInt(10);
                boolean deletes = truth.containsKey(KeyText.bytes("k" + key)) && random.nextBoolean();
                unaccounted += 1 - buffer.add(write(key, deletes ? null : "v" + step));
                assertTrue(buffer.size() <= 14);
            } else if (buffer.poll() instanceof StateNews.Changed news) {
                StateChange change = news.change();
                if (change.after() != null || mirror.containsKey(change.key())) {
                    assertEquals(mirror.get(change.key()), change.before());
                }
                mirror.compute(change.key(), (key, old) -> change.after());
                unaccounted--;
            }
        }
        assertEquals(truth, mirror);
        assertEquals(0, unaccounted);
    }

    @Test
    void stalledWatchersShareOnePoolAndGiveItBack() {
        BufferPool pool = BufferPool.ofListeners(new HeapBudget(0), 1_000_000);
        BufferPool.Account first = pool.open();
        int alone = changesKept(first);
        BufferPool.Account second = pool.open();
        assertTrue(alone + changesKept(second) <= 50);
        second.close();
        first.close();

        assertEquals(alone, changesKept(pool.open()));
    }

    private int changesKept(BufferPool.Account backlog) {
        truth.clear();
        ConflatingBuffer buffer = new ConflatingBuffer(4096, 1 << 20, backlog);
        for (int i = 0; i < 200; i++) {
            buffer.add(write(0, "v".repeat(10_000)));
        }
        return buffer.size();
    }

    @Test
    void keysThatCameAndWentAreKeptUpToTheirBound() {
        ConflatingBuffer buffer = new ConflatingBuffer(
                2, 2_100, BufferPool.ofListeners(new HeapBudget(0), 1 << 20).open());
        for (int key = 0; key < 1_000; key++) {
            buffer.add(write(key, "v"));
            buffer.add(write(key, null));
        }
        assertEquals(2 + 10, buffer.size());
    }
}
