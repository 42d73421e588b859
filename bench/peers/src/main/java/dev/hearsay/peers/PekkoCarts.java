package dev.hearsay.peers;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.ConfigFactory;
import dev.hearsay.bench.sharding.Cart;
import dev.hearsay.bench.sharding.Carts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.UntypedAbstractActor;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.pattern.Patterns;
import org.jspecify.annotations.Nullable;

/** Carts in Pekko's cluster sharding, on a dispatcher for blocking calls. A message is a long: the cart, and then the wait. */
public final class PekkoCarts implements Carts {
    private static final String NAME = "carts";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int SHARDS = 100;

    private static final ShardRegion.MessageExtractor ROUTES = new ShardRegion.HashCodeMessageExtractor(SHARDS) {
        @Override
        public @Nullable String entityId(Object message) {
            return message instanceof Long add ? String.valueOf(add >>> Integer.SIZE) : null;
        }
    };

    private @Nullable ActorRef region;

    private static final class CartActor extends UntypedAbstractActor {
        private final Cart cart = new Cart();

        @Override
        public void onReceive(Object message) {
            sender().tell(cart.add(((Long) message).intValue()), ActorRef.noSender());
        }
    }

    @Override
    public Runnable serve(int port, List<String> seeds) {
        Map<String, Object> settings = settings(port, seeds);
        settings.put("pekko.cluster.roles", List.of(NAME));
        // Shards go to the newer version in a rolling update. Only the first members are among their own seeds.
        settings.put("pekko.cluster.app-version", seeds.contains("127.0.0.1:" + port) ? "1.0.0" : "2.0.0");
        settings.put("pekko.cluster.sharding.passivation.default-idle-strategy.idle-entity.timeout", "1h");
        settings.put("pekko.cluster.sharding.least-shard-allocation-strategy.rebalance-absolute-limit", 20);
        settings.put("pekko.actor.default-blocking-io-dispatcher.thread-pool-executor.fixed-pool-size", CONCURRENCY);
        ActorSystem system = join(settings);
        Props carts = Props.create(CartActor.class, CartActor::new)
                .withDispatcher("pekko.actor.default-blocking-io-dispatcher");
        region = ClusterSharding.get(system)
                .start(NAME, carts, ClusterShardingSettings.create(system).withRole(NAME), ROUTES);
        return () -> {
            // This runs the coordinated shutdown, which hands the shards over and leaves.
            system.terminate();
            var _ = system.getWhenTerminated().toCompletableFuture().join();
        };
    }

    @Override
    public void connect(List<String> seeds) {
        region = ClusterSharding.get(join(settings(0, seeds))).startProxy(NAME, Optional.of(NAME), ROUTES);
    }

    private static Map<String, Object> settings(int port, List<String> seeds) {
        return new HashMap<>(Map.of(
                "pekko.actor.provider",
                "cluster",
                "pekko.remote.artery.canonical.hostname",
                "127.0.0.1",
                "pekko.remote.artery.canonical.port",
                port,
                "pekko.cluster.seed-nodes",
                seeds.stream().map(seed -> "pekko://" + NAME + "@" + seed).toList(),
                // Or the first member would get all shards.
                "pekko.cluster.role." + NAME + ".min-nr-of-members",
                seeds.size(),
                "pekko.cluster.downing-provider-class",
                "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider",
                "pekko.log-dead-letters",
                "off",
                "pekko.loglevel",
                "ERROR",
                "pekko.stdout-loglevel",
                "ERROR"));
    }

    private static ActorSystem join(Map<String, Object> settings) {
        ActorSystem system =
                ActorSystem.create(NAME, ConfigFactory.parseMap(settings).withFallback(ConfigFactory.load()));
        CompletableFuture<Void> up = new CompletableFuture<>();
        Cluster.get(system).registerOnMemberUp((Runnable) () -> up.complete(null));
        up.orTimeout(2, TimeUnit.MINUTES).join();
        return system;
    }

    @Override
    public CompletableFuture<Integer> add(int cart, int millis) {
        // Pekko's own futures run each dependent stage on the common pool, which on two cores starts a thread for it.
        CompletableFuture<Integer> reply = new CompletableFuture<>();
        var _ = Patterns.ask(requireNonNull(region), ((long) cart << Integer.SIZE) | millis, TIMEOUT)
                .handleAsync(
                        (items, failure) -> failure == null
                                ? reply.complete((Integer) items)
                                : reply.completeExceptionally(failure),
                        Runnable::run);
        return reply;
    }
}
