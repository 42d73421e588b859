package dev.hearsay.agent.consul.routes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hearsay.agent.consul.http.IndexClock;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.StateChange;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.state.view.KeyText;
import dev.hearsay.node.state.watch.MapFeed;
import java.util.List;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.pcollections.TreePMap;

/**
 * Numbers the writes of Consul's keys in the order in which this agent applies them, and answers all reads. The values are
 * shared with the state. A key has one character for each of its bytes here, so that keys sort and match as in Consul.
 *
 * <p>The member's loop queues each change before anybody can know of it, and a read first takes in that queue. So no read
 * misses a completed write. All else runs on the server's event loop.
 */
public final class KvIndex {
    /** Sorts behind every byte. */
    static final char BEHIND = 0x100;

    private final Executor loop;
    private final IndexClock clock;
    private final Consumer<String> onChange;
    private final Queue<StateChange> changes = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private TreePMap<String, Revision> keys = TreePMap.empty();

    /** A key's value, with the indexes of its creation and of its last change. */
    record Revision(Bytes stored, long created, long modified) {}

    /** Makes an empty index, which tells {@code onChange} each key that changes. */
    public KvIndex(Executor loop, IndexClock clock, Consumer<String> onChange) {
        this.loop = loop;
        this.clock = clock;
        this.onChange = onChange;
    }

    /** Returns a name from a request or a token as a key of the index. */
    static String keyOf(String name) {
        return keyOf(KeyText.bytes(name));
    }

    private static String keyOf(Bytes key) {
        return new String(key.toArray(), ISO_8859_1);
    }

    static Bytes bytesOf(String key) {
        return Bytes.adopt(key.getBytes(ISO_8859_1));
    }

    /** Follows the member's map, and returns once the index has its contents. */
    public Cluster.Subscription follow(Cluster cluster) {
        return cluster.feature(MapFeed.class).feed(KvStore.MAP, this::enqueue).join();
    }

    private void enqueue(StateChange change) {
        changes.add(change);
        if (scheduled.compareAndSet(false, true)) {
            loop.execute(() -> {
                scheduled.set(false);
                catchUp();
            });
        }
    }

    private void catchUp() {
        for (StateChange change = changes.poll(); change != null; change = changes.poll()) {
            String key = keyOf(change.key());
            Bytes value = change.after();
            Revision known = keys.get(key);
            if (value == null) {
                keys = keys.minus(key);
            } else if (known != null && known.stored.equals(value)) {
                // As in Consul, the same value keeps its index. The state has let go of the former copy.
                keys = keys.plus(key, new Revision(value, known.created, known.modified));
            } else {
                long index = clock.next();
                keys = keys.plus(key, new Revision(value, known == null ? index : known.created, index));
            }
            onChange.accept(key);
        }
    }

    /** Returns this key, or none. */
    KvTree exactly(String key) {
        catchUp();
        return new KvTree(List.of(keys.subMap(key, true, key, true)));
    }

    /** No prefix may begin with another. */
    KvTree below(List<String> prefixes) {
        catchUp();
        return new KvTree(prefixes.stream()
                .sorted()
                .<NavigableMap<String, Revision>>map(prefix -> keys.subMap(prefix, true, prefix + BEHIND, false))
                .toList());
    }
}
