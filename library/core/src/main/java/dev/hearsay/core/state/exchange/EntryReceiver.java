package dev.hearsay.core.state.exchange;

import dev.hearsay.core.Outbox;
import dev.hearsay.core.state.Entry;

/** Takes entries from other members, whether they came in a packet or over a stream. */
public interface EntryReceiver {
    /**
     * Merges an entry, and spreads it if it is new.
     *
     * @param hops how many hops the entry has travelled
     */
    void receive(Entry entry, int hops, long now, Outbox out);
}
