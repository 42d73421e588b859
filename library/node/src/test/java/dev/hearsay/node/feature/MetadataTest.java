package dev.hearsay.node.feature;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.core.Bytes;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Limits;
import dev.hearsay.wire.Tags;
import dev.hearsay.wire.Trailer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetadataTest {
    private static Map<String, String> tags(int bytes) {
        return Map.of("note", "x".repeat(bytes - 10));
    }

    @ParameterizedTest
    @CsvSource({
        "'', '',   false, 0,  487",
        "'', '',   true,  0,  483",
        "'', '',   false, 9,  474",
        "a,  '',   false, 0,  473",
        "a,  jobs, false, 0,  469",
        "a,  jobs, true,  63, 398"
    })
    void longestTagsLeaveRoomForEveryRecord(String voter, String group, boolean tcp, int letters, int limit) {
        Voters voters = Voters.parse(List.of(voter)).withGroup(group);
        Metadata metadata = new Metadata(Capability.ours(), voters, tcp, "d".repeat(letters));

        Bytes stopping = Trailer.announceShutdown(metadata.encode("b", tags(limit), 7, 0), Trailer.DRAINING);
        Bytes meta = Trailer.announceRestart(Trailer.announceRestart(stopping, 30), 60);

        assertEquals(Limits.META_BYTES, meta.length());
        assertEquals(tags(limit), Tags.decode(meta));
        assertEquals(new Trailer(Capability.ours(), 0, 60), Trailer.decode(meta));
        assertEquals(7, Trailer.process(meta));
        assertEquals(Trailer.DRAINING, Trailer.shutdown(meta));
        assertEquals(tcp, Trailer.acceptsTcp(meta));
        assertEquals("d".repeat(letters), Trailer.datacenter(meta));
        assertEquals(voter.isEmpty(), Trailer.nonVoterTerm(meta) == 0);
        assertEquals(
                "the tags take " + (limit + 1) + " bytes encoded: must be at most " + limit
                        + ", so shorten them by 1. Hearsay needs the rest of a member's 512 bytes of metadata",
                assertThrows(IllegalArgumentException.class, () -> metadata.encode("a", tags(limit + 1), 7, 0))
                        .getMessage());
    }
}
