package dev.hearsay.core.state.exchange;

import dev.hearsay.core.Outbox;
import dev.hearsay.core.state.Entry;
import java.util.List;

/** Takes the entries that other members have sent over a stream. */
public interface EntryReceiver {
    /**
     * Merges entries, and spreads those that are new.
     *
     * @param hops how many hops the entries have travelled
     */
    void receive(List<Entry> entries, int hops, long now, Outbox out);
}
