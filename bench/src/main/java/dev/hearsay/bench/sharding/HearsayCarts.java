package dev.hearsay.bench.sharding;

import static java.util.Objects.requireNonNull;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.KeyRequest;
import dev.hearsay.api.partition.Partitions;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Carts in 1,024 partitions. A load takes 50 to 200 ms, and a release 8 to 32 ms. */
public final class HearsayCarts implements Carts {
    private static final Codec<Integer> NUMBER = Codec.of(
            number -> ByteBuffer.allocate(Integer.BYTES).putInt(number).array(),
            bytes -> ByteBuffer.wrap(bytes).getInt());
    static final RequestType<Integer, Integer> ADD = RequestType.of("add", NUMBER, NUMBER);
    private static final int STATE_BYTES = 1000;

    private final Map<Integer, Map<Integer, Integer>> held = new ConcurrentHashMap<>();
    private @Nullable Partitions caller;

    @Override
    public Runnable serve(int port, List<String> seeds) {
        Cluster cluster = member(port, seeds).tag("role", "carts").open();
        cluster.partitions()
                .onConflictKeepOlder()
                .among("role", "carts")
                .concurrency(CONCURRENCY)
                .onAcquire(this::acquire)
                .onRelease(this::release)
                .onRequest(ADD, this::handle)
                .build();
        return cluster::close;
    }

    static Hearsay.Builder member(int port, List<String> seeds) {
        return Hearsay.builder().name("carts-" + port).bind("127.0.0.1", port).seeds(seeds.toArray(String[]::new));
    }

    private void acquire(int partition, byte[] state) {
        SlowDatabase.query(SlowDatabase.between(50, 200));
        Map<Integer, Integer> items = new HashMap<>();
        ByteBuffer in = ByteBuffer.wrap(state);
        for (int left = state.length == 0 ? 0 : in.getInt(); left > 0; left--) {
            items.put(in.getInt(), in.getInt());
        }
        held.put(partition, items);
    }

    private byte[] release(int partition) {
        SlowDatabase.query(SlowDatabase.between(8, 32));
        Map<Integer, Integer> items = requireNonNull(held.remove(partition));
        ByteBuffer out = ByteBuffer.allocate(STATE_BYTES).putInt(items.size());
        items.forEach((cart, count) -> out.putInt(cart).putInt(count));
        return out.array();
    }

    private int handle(KeyRequest<Integer> request) {
        SlowDatabase.query(request.payload());
        return requireNonNull(held.get(request.partition()))
                .merge(Integer.valueOf(request.key()), Integer.signum(request.payload()), Integer::sum);
    }

    @Override
    public void connect(List<String> seeds) {
        caller = member(0, seeds).open().partitions().among("role", "carts").build();
    }

    @Override
    public CompletableFuture<Integer> add(int cart, int millis) {
        return requireNonNull(caller).request(String.valueOf(cart), ADD, millis);
    }

    @Override
    public String owner(int cart) {
        return requireNonNull(caller).owner(String.valueOf(cart));
    }
}
