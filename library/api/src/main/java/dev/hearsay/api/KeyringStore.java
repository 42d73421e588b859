package dev.hearsay.api;

import dev.hearsay.wire.Keyring;
import java.io.IOException;

/**
 * Saves a member's keys for its next start. The member calls it after each change that a query has brought, one call at a
 * time.
 */
@FunctionalInterface
public interface KeyringStore {
    /**
     * Saves the keys, the primary one first.
     *
     * @throws IOException if that fails. The change is in effect all the same, and the member answers the query with an
     *     error
     */
    void save(Keyring keyring) throws IOException;
}
