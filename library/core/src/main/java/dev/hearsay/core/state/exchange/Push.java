package dev.hearsay.core.state.exchange;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Address;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.merge.Chunks;
import dev.hearsay.core.state.merge.Merging;
import dev.hearsay.core.state.merge.RegisterHeads;
import dev.hearsay.core.state.spread.Sending;
import dev.hearsay.core.state.table.StateTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends one member at a time entries that it has not asked for, chunk by chunk. The reply to each chunk is its receipt. */
public final class Push {
    /** What the end of a stream means. */
    public enum Outcome {
        /** It has carried no chunk of this push. */
        UNRELATED,
        /** The member has taken the chunk, and will keep it. */
        TAKEN,
        /** The member is leaving, or has had to refuse entries. */
        DECLINED,
        FAILED
    }

    private final StateTable table;
    private final Merging merging;
    private final Sending sending;

    private final Deque<Entry> unsent = new ArrayDeque<>(0);
    private List<Entry> chunk = List.of();
    private @Nullable Address to;
    private boolean packed;

    /** The stream of the chunk that is on its way; 0 if none is. */
    private long stream;

    public Push(StateTable table, Merging merging, Sending sending) {
        this.table = table;
        this.merging = merging;
        this.sending = sending;
    }

    /**
     * Replaces whatever is under way, and sends nothing yet.
     *
     * @param packed whether the receiver has shown that it reads packed entries
     */
    void begin(Address to, Collection<Entry> entries, boolean packed) {
        cancel();
        this.to = to;
        this.packed = packed;
        unsent.addAll(entries);
    }

    /** Sends the next chunk, and returns its stream. An empty one asks for the receipt alone. */
    long sendNext(int mostBytes, Outbox out) {
        List<Entry> latest = new ArrayList<>();
        for (Entry entry : new RegisterHeads(table).firstChunk(unsent, mostBytes)) {
            unsent.remove();
            // A version that was replaced meanwhile goes as its replacement.
            Entry kept = table.find(entry.id());
            if (kept != null && merging.sound(kept, out)) {
                latest.add(kept);
            }
        }
        chunk = latest;
        stream = sending.request(requireNonNull(to), new StateFrame.Offer(Chunks.toSend(chunk, packed), packed), out);
        return stream;
    }

    /**
     * Sends only the first chunk of these entries. A member that lacks more pulls the rest itself. If every member pushed
     * all that it lacks, a slow link would carry the same entries many times.
     *
     * @return the chunk's stream; 0 if there are no entries, or another chunk is on its way
     */
    long offer(Address to, List<Entry> entries, boolean packed, Outbox out) {
        if (isUnderWay() || entries.isEmpty()) {
            return 0;
        }
        begin(to, merging.firstChunk(entries), packed);
        return sendNext(Chunks.BYTES, out);
    }

    /** Takes the end of any stream, with its reply; null if it has failed. */
    public Outcome onEnded(long ended, @Nullable StateFrame reply) {
        if (ended != stream) {
            return Outcome.UNRELATED;
        }
        stream = 0;
        chunk = List.of();
        if (reply instanceof StateFrame.Chunk receipt) {
            return receipt.more() ? Outcome.DECLINED : Outcome.TAKEN;
        }
        return Outcome.FAILED;
    }

    /** Returns the entries that are on their way. */
    List<Entry> chunk() {
        return chunk;
    }

    boolean hasMore() {
        return !unsent.isEmpty();
    }

    boolean isUnderWay() {
        return stream != 0;
    }

    /** Forgets the entries, and ignores the reply that is due. */
    void cancel() {
        unsent.clear();
        chunk = List.of();
        stream = 0;
    }
}
