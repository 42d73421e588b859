package dev.hearsay.core.state;

import dev.hearsay.core.Address;
import dev.hearsay.core.Outbox;
import java.util.List;

/**
 * Sends other members entries that they have not asked for, one chunk at a time. A member that lacks more fetches the
 * rest itself. If every member sent all that it lacks, a slow link would carry the same entries many times.
 */
final class Offers {
    private final Sending sending;
    private final Merging merging;

    /** The stream of the offer that is under way; 0 if none is. */
    private long stream;

    Offers(Sending sending, Merging merging) {
        this.sending = sending;
        this.merging = merging;
    }

    /** Offers the first chunk of these entries, unless there are none or an offer is under way. */
    void offer(Address to, Iterable<Entry> entries, Outbox out) {
        List<Entry> chunk = stream == 0 ? merging.soundChunk(entries, out) : List.of();
        if (!chunk.isEmpty()) {
            stream = sending.request(to, new StateFrame.Offer(chunk), out);
        }
    }

    /** Notes that a stream was answered or has failed. */
    void onEnded(long ended) {
        stream = stream == ended ? 0 : stream;
    }
}
