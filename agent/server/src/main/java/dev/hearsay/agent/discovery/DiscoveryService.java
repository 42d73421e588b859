package dev.hearsay.agent.discovery;

import java.io.IOException;
import java.util.Collection;

/** Where members announce themselves. */
public interface DiscoveryService extends AutoCloseable {
    /** Announces this node; blocks until that is done. */
    void announce() throws IOException;

    /**
     * Returns the announced hosts as {@code host:port}, perhaps including this node. Blocks for a few seconds at most.
     */
    Collection<String> find() throws IOException;

    @Override
    void close();
}
