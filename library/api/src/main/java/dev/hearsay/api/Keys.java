package dev.hearsay.api;

import dev.hearsay.wire.GossipKey;
import java.util.concurrent.CompletableFuture;

/**
 * Changes the encryption keys of all members while they run (Serf's key manager). To rotate a key, install the new one,
 * use it, then remove the old one. Each step is a query to all members. A change fails with {@link KeyChangeException} unless
 * all have answered without an error. A member that is away does not learn of a change.
 *
 * <p>A member that has no key, or has {@code verifyIncoming} or {@code verifyOutgoing} off, asks nobody. Its result
 * then holds only its own error. It does not carry out the requests of others either.
 */
public interface Keys {
    /** Has all members accept messages encrypted with this key. Repeating it has no effect. */
    CompletableFuture<KeyResult> install(GossipKey key);

    /** Has all members encrypt with this key, which must be installed. */
    CompletableFuture<KeyResult> use(GossipKey key);

    /** Has all members forget this key. The key in use cannot be removed. */
    CompletableFuture<KeyResult> remove(GossipKey key);

    /** Asks all members which keys they have. */
    CompletableFuture<KeyResult> list();
}
