package dev.hearsay.peers;

import static java.util.Objects.requireNonNull;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.ExecutorConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.Offloadable;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import dev.hearsay.bench.sharding.Carts;
import dev.hearsay.bench.sharding.SlowDatabase;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Carts in an IMap with one backup, and offloaded entry processors. Hazelcast moves entries itself, so nothing is loaded. */
public final class HazelcastCarts implements Carts {
    private static final int CART_BYTES = 250;
    private static final String CLUSTER = "carts";

    private @Nullable HazelcastInstance client;
    private @Nullable IMap<Integer, byte[]> carts;

    private record Add(int items, int millis) implements EntryProcessor<Integer, byte[], Integer>, Offloadable {
        @Override
        public Integer process(Map.Entry<Integer, byte[]> entry) {
            SlowDatabase.query(millis);
            byte[] stored = entry.getValue();
            ByteBuffer cart = ByteBuffer.wrap(stored == null ? new byte[CART_BYTES] : stored);
            if (items > 0 || stored == null) {
                entry.setValue(cart.putInt(0, cart.getInt(0) + items).array());
            }
            return cart.getInt(0);
        }

        @Override
        public EntryProcessor<Integer, byte[], Integer> getBackupProcessor() {
            return new Add(items, 0);
        }

        @Override
        public String getExecutorName() {
            return millis == 0 ? NO_OFFLOADING : OFFLOADABLE_EXECUTOR;
        }
    }

    @Override
    public Runnable serve(int port, List<String> seeds) throws InterruptedException {
        Config config = HazelcastMember.config(0, 0)
                .setClusterName(CLUSTER)
                .setProperty("hazelcast.logging.type", "none")
                .addExecutorConfig(new ExecutorConfig(Offloadable.OFFLOADABLE_EXECUTOR, CONCURRENCY));
        config.getNetworkConfig().setPort(port).getJoin().getTcpIpConfig().setMembers(seeds);
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config);
        for (int looks = 0; looks < 2_000 && member.getCluster().getMembers().size() < seeds.size(); looks++) {
            Thread.sleep(100);
        }
        return member::shutdown;
    }

    @Override
    public void connect(List<String> seeds) {
        ClientConfig config = new ClientConfig().setClusterName(CLUSTER).setProperty("hazelcast.logging.type", "none");
        config.getNetworkConfig().setAddresses(seeds).getAutoDetectionConfig().setEnabled(false);
        client = HazelcastClient.newHazelcastClient(config);
        carts = client.getMap("carts");
    }

    @Override
    public CompletableFuture<Integer> add(int cart, int millis) {
        // Hazelcast's own futures run each dependent stage on another thread.
        CompletableFuture<Integer> reply = new CompletableFuture<>();
        var _ = requireNonNull(carts)
                .submitToKey(cart, new Add(Integer.signum(millis), millis))
                .handleAsync(
                        (items, failure) ->
                                failure == null ? reply.complete(items) : reply.completeExceptionally(failure),
                        Runnable::run);
        return reply;
    }

    @Override
    public String owner(int cart) {
        return String.valueOf(
                requireNonNull(client).getPartitionService().getPartition(cart).getOwner());
    }
}
