package dev.hearsay.core.state;

import dev.hearsay.core.Address;
import dev.hearsay.core.Outbox;
import org.jspecify.annotations.Nullable;

/** Takes entries from other members, whether they came in a packet or over a stream. */
interface EntryReceiver {
    /**
     * Merges an entry, and spreads it if it is new.
     *
     * @param sender null if unknown
     * @param hops how many hops the entry has travelled
     */
    void receive(@Nullable Address sender, Entry entry, int hops, long now, Outbox out);
}
