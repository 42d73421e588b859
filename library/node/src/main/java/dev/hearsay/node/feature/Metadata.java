package dev.hearsay.node.feature;

import static java.util.Collections.emptyMap;

import dev.hearsay.core.Bytes;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Limits;
import dev.hearsay.wire.Tags;
import dev.hearsay.wire.Trailer;
import java.util.Map;
import java.util.Set;

/**
 * Builds all that a member announces about itself: its tags, and Hearsay's records behind them. Tags get only the room
 * that the records leave at their largest, so no record is ever left out.
 *
 * @param tcp whether the member announces the TCP transport
 * @param datacenter empty for none
 */
public record Metadata(Set<Capability> capabilities, Voters voters, boolean tcp, String datacenter) {
    /** No voter has this name. Voters thus have the same limit as the members that need the mark of a non-voter. */
    private static final String NON_VOTER = "";

    /**
     * Returns a member's metadata.
     *
     * @param shutdown the {@linkplain Trailer#announceShutdown shutdown flags} so far
     * @throws IllegalArgumentException as {@link #check} does
     */
    public Bytes encode(String member, Map<String, String> tags, int process, int shutdown) {
        check(tags);
        return withRecords(member, tags, process, shutdown);
    }

    /** A record that is added here has its room reserved. */
    private Bytes withRecords(String member, Map<String, String> tags, int process, int shutdown) {
        Bytes meta = voters.announce(member, Tags.encode(tags, capabilities));
        meta = tcp ? Trailer.announceTcp(meta) : meta;
        meta = Trailer.announceDatacenter(meta, datacenter);
        meta = Trailer.announceProcess(meta, process);
        return Trailer.announceShutdown(meta, shutdown);
    }

    /** Returns how many bytes the encoded tags may have. */
    public int maxTagBytes() {
        Bytes largest = Trailer.announceRestart(withRecords(NON_VOTER, emptyMap(), 1, Trailer.DRAINING), 1);
        return Limits.META_BYTES - largest.length() + (int) Tags.encodedSize(emptyMap());
    }

    public boolean fits(Map<String, String> tags) {
        return Tags.encodedSize(tags) <= maxTagBytes();
    }

    /** Throws {@link IllegalArgumentException} if the tags are too long. The message has their size, the limit and the excess. */
    public void check(Map<String, String> tags) {
        check(tags, "");
    }

    void check(Map<String, String> tags, String including) {
        if (!fits(tags)) {
            long size = Tags.encodedSize(tags);
            int max = maxTagBytes();
            throw new IllegalArgumentException("the tags take " + size + " bytes encoded" + including
                    + ": must be at most " + max + ", so shorten them by " + (size - max)
                    + ". Hearsay needs the rest of a member's " + Limits.META_BYTES + " bytes of metadata");
        }
    }
}
