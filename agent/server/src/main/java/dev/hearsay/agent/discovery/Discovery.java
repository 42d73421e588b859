package dev.hearsay.agent.discovery;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.api.JoinResult;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces this node, looks for others every {@link #POLL}, and joins the new ones. A host that was joined once is
 * left alone, even after it has gone. One that could not be joined is tried again at the next poll. It has two threads,
 * because an announcement takes some seconds.
 */
public final class Discovery implements AutoCloseable {
    /** How often to look. */
    static final Duration POLL = Duration.ofSeconds(60);
    /**
     * How many hosts are remembered as joined. Beyond that the oldest is forgotten, and joined again if it is found
     * again.
     */
    static final int MAX_JOINED = 4096;

    private static final Logger LOG = LoggerFactory.getLogger(Discovery.class);

    private final DiscoveryService lookup;
    private final Joiner joiner;
    private final Set<String> joined = Collections.newSetFromMap(new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
            return size() > MAX_JOINED;
        }
    });
    private final ScheduledExecutorService timer =
            Executors.newScheduledThreadPool(2, DaemonThreads.named("discovery"));

    /** Joins others. */
    @FunctionalInterface
    public interface Joiner {
        /** Joins them, in one attempt; blocks. Fails if nobody answers. */
        JoinResult join(List<String> seeds) throws IOException;
    }

    /**
     * Creates a discovery that has not started.
     *
     * @param self this node's own address, as the look-up shows it
     */
    Discovery(DiscoveryService lookup, Joiner joiner, String self) {
        this.lookup = lookup;
        this.joiner = joiner;
        this.joined.add(self);
    }

    /** Announces this node and begins to look. */
    public static Discovery start(DiscoveryService lookup, Joiner joiner, String self) {
        Discovery discovery = new Discovery(lookup, joiner, self);
        discovery.timer.execute(discovery::announce);
        var _ = discovery.timer.scheduleWithFixedDelay(discovery::look, 0, POLL.toMillis(), TimeUnit.MILLISECONDS);
        return discovery;
    }

    /** Withdraws the announcement. */
    @Override
    public void close() {
        timer.shutdownNow();
        lookup.close();
    }

    private void announce() {
        try {
            lookup.announce();
        } catch (IOException e) {
            LOG.error("Error starting mDNS listener: {}", e.getMessage());
        }
    }

    /** Polls once, and joins the new hosts. */
    void look() {
        Collection<String> found;
        try {
            found = lookup.find();
        } catch (IOException e) {
            LOG.error("mDNS: Failed to poll for new hosts: {}", e.getMessage());
            return;
        }
        List<String> fresh = new ArrayList<>(found);
        fresh.removeAll(joined);
        if (fresh.isEmpty()) {
            return;
        }
        try {
            JoinResult result = joiner.join(fresh);
            LOG.info("mDNS: Joined {} hosts", result.contacted());
            for (JoinResult.Seed seed : result.seeds()) {
                // This node's own address, as seen from outside, is not tried again either.
                if (seed.joined() || seed.self()) {
                    joined.add(seed.seed());
                }
            }
        } catch (IOException e) {
            LOG.error("mDNS: Failed to join: {}", e.getMessage());
        }
    }
}
