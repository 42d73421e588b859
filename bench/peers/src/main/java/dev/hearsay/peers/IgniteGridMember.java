package dev.hearsay.peers;

import dev.hearsay.bench.partitions.GridMember;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ignite.Ignite;
import org.apache.ignite.Ignition;
import org.apache.ignite.cache.affinity.Affinity;
import org.apache.ignite.cache.affinity.rendezvous.RendezvousAffinityFunction;
import org.apache.ignite.cluster.ClusterNode;
import org.apache.ignite.configuration.CacheConfiguration;
import org.apache.ignite.configuration.IgniteConfiguration;
import org.apache.ignite.failure.NoOpFailureHandler;
import org.apache.ignite.logger.NullLogger;
import org.apache.ignite.spi.IgniteSpiMultipleInstancesSupport;
import org.apache.ignite.spi.discovery.tcp.TcpDiscoverySpi;
import org.apache.ignite.spi.discovery.tcp.ipfinder.vm.TcpDiscoveryVmIpFinder;

/** The affinity of one empty Ignite cache. */
public final class IgniteGridMember implements GridMember {
    private static final int PORTS = 25_800;
    private static final String CACHE = "partitions";

    private final Discovery discovery = new Discovery();
    private final Ignite ignite;
    private final Affinity<Object> affinity;

    /** Starts the member. */
    public IgniteGridMember(int number) {
        System.setProperty("IGNITE_UPDATE_NOTIFIER", "false");
        System.setProperty("IGNITE_NO_ASCII", "true");
        System.setProperty("IGNITE_QUIET", "false");
        discovery
                .setLocalPort(PORTS + number)
                .setIpFinder(new TcpDiscoveryVmIpFinder().setAddresses(List.of("127.0.0.1:" + PORTS)));
        ignite = Ignition.start(new IgniteConfiguration()
                .setIgniteInstanceName("n" + number)
                .setConsistentId("n" + number)
                .setLocalHost("127.0.0.1")
                .setWorkDirectory(
                        Path.of("bench/peers/target/ignite").toAbsolutePath().toString())
                .setGridLogger(new NullLogger())
                .setConnectorConfiguration(null)
                .setClientConnectorConfiguration(null)
                // The default would halt the JVM at a simulated crash.
                .setFailureHandler(new NoOpFailureHandler())
                .setDiscoverySpi(discovery)
                .setCacheConfiguration(new CacheConfiguration<>(CACHE)
                        .setBackups(1)
                        .setAffinity(new RendezvousAffinityFunction(false, PARTITIONS))));
        affinity = ignite.affinity(CACHE);
    }

    @Override
    public String name() {
        return ignite.name();
    }

    @Override
    public String owner(int partition) {
        ClusterNode owner = affinity.mapPartitionToNode(partition);
        return owner == null ? "" : owner.consistentId().toString();
    }

    /** A former owner stays in the list, as a third member, until the new one has rebalanced. */
    @Override
    public boolean settled() {
        return IntStream.range(0, PARTITIONS)
                .allMatch(partition ->
                        affinity.mapPartitionToPrimaryAndBackups(partition).size() == 2);
    }

    @Override
    public void leave() {
        Ignition.stop(name(), false);
    }

    @Override
    public void crash() {
        discovery.fail();
        Ignition.stop(name(), true);
    }

    @IgniteSpiMultipleInstancesSupport(true)
    private static final class Discovery extends TcpDiscoverySpi {
        void fail() {
            simulateNodeFailure();
        }
    }
}
