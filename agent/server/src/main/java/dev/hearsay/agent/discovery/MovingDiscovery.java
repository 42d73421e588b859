package dev.hearsay.agent.discovery;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.MemberEvent;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A discovery that restarts when its node's address changes. Announcements name the address, and use the interface that
 * has it.
 */
public final class MovingDiscovery implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MovingDiscovery.class);

    private final String node;
    private final Starter starter;
    private InetSocketAddress address;
    private Discovery running;
    private boolean closed;

    /** Starts discoveries. */
    @FunctionalInterface
    public interface Starter {
        /** Starts one for a node at that address. */
        Discovery start(InetSocketAddress address) throws IOException;
    }

    private MovingDiscovery(Cluster cluster, Starter starter) throws IOException {
        this.node = cluster.self().name();
        this.starter = starter;
        this.address = cluster.self().address();
        this.running = starter.start(address);
    }

    /** Starts one, and follows the node from then on. */
    public static MovingDiscovery start(Cluster cluster, Starter starter) throws IOException {
        MovingDiscovery discovery = new MovingDiscovery(cluster, starter);
        cluster.listen(discovery::heed);
        // The address may have changed before the listener was added.
        discovery.follow(cluster.self().address());
        return discovery;
    }

    private void heed(MemberEvent event) {
        if (event.member().name().equals(node)) {
            follow(event.member().address());
        }
    }

    private synchronized void follow(InetSocketAddress now) {
        if (closed || now.equals(address)) {
            return;
        }
        address = now;
        running.close();
        try {
            running = starter.start(now);
        } catch (IOException e) {
            LOG.warn("Discovery has stopped: {}", e.getMessage());
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        running.close();
    }
}
