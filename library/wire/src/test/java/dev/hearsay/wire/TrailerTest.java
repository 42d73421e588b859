package dev.hearsay.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

/** Capabilities behind the tags in a member's metadata. */
class TrailerTest {
    private static final Set<Capability> ALL = EnumSet.range(Capability.EXTENSION_FRAMES, Capability.LEASES);
    private static final String WEB = "ff81a4726f6c65a3776562";
    private static final String FRAMES = "48530101ff";

    @Test
    void the_capabilities_are_these_bytes_behind_the_tags() {
        assertEquals(WEB + FRAMES, Tags.encode(Map.of("role", "web"), ALL).toString());
        assertEquals("ff80" + FRAMES, Tags.encode(Map.of(), ALL).toString());
        assertEquals("ff80", Tags.encode(Map.of(), Set.of()).toString());
        assertEquals(new Trailer(ALL, 0), decode(WEB + FRAMES));
        assertEquals(Map.of("role", "web"), Tags.decode(bytes(WEB + FRAMES)));
    }

    @Test
    void only_a_member_that_reads_headers_needs_a_second_byte() {
        Set<Capability> nine = EnumSet.range(Capability.EXTENSION_FRAMES, Capability.REQUEST_HEADERS);
        assertEquals("ff80" + "48530102ff01", Tags.encode(Map.of(), nine).toString());
        assertEquals(new Trailer(nine, 0), decode(WEB + "48530102ff01"));
    }

    @Test
    void metadata_without_a_trailer_announces_nothing() {
        for (String meta : List.of("", "ff", "ff80", "ffc0", WEB, "ff81a161", "776562", "4853010101", "ffdfffffffff")) {
            assertEquals(new Trailer(Set.of(), 0), decode(meta), meta);
        }
    }

    @Test
    void tags_of_any_length_leave_all_capabilities() {
        for (Set<Capability> all : List.of(Capability.ours(), EnumSet.allOf(Capability.class))) {
            for (int length = 0; length < 500; length++) {
                Bytes meta = Tags.encode(Map.of("k", "x".repeat(length)), all);
                assertEquals(all, Trailer.decode(meta).capabilities(), length + " bytes");
            }
        }
    }

    /** Without the bits 13 and 14, a member of 0.10.0 would compute other owners, and take no turns. */
    @Test
    void a_member_announces_what_the_last_release_looks_for() {
        assertEquals(
                "ff80" + "48530102effe",
                Tags.encode(Map.of(), Capability.ours()).toString());
    }

    @Test
    void longer_sets_and_bits_without_a_meaning_here_are_ignored() {
        assertEquals(new Trailer(ALL, 0), decode(WEB + "48530104" + "ff00ffff"));
        assertEquals(new Trailer(Set.of(), 0), decode(WEB + "48530103" + "0000a0"));
        assertEquals(new Trailer(Set.of(), 0), decode(WEB + "48530100"));
    }

    @Test
    void records_of_other_versions_are_skipped_and_counted_wherever_they_stand() {
        assertEquals(new Trailer(ALL, 1), decode(WEB + "48530203aabbcc" + FRAMES));
        assertEquals(new Trailer(ALL, 2), decode(WEB + FRAMES + "48530200" + "4853ff01ff"));
        assertEquals(new Trailer(Set.of(), 1), decode(WEB + "48530001ff"));
    }

    @Test
    void bytes_that_are_no_record_are_skipped_and_counted_once() {
        assertEquals(new Trailer(Set.of(), 1), decode(WEB + "00112233445566"));
        assertEquals(new Trailer(ALL, 1), decode(WEB + FRAMES + "5348010101"));
        assertEquals(new Trailer(ALL, 2), decode(WEB + FRAMES + "48530200" + "00"));
    }

    @Test
    void a_record_that_is_cut_is_skipped_and_counted() {
        String record = "48530103010000";
        for (int cut = 2; cut < record.length(); cut += 2) {
            assertEquals(
                    new Trailer(ALL, 1), decode(WEB + FRAMES + record.substring(0, cut)), record.substring(0, cut));
        }
        assertEquals(new Trailer(ALL, 0), decode(WEB + FRAMES + record));
    }

    @Test
    void capabilities_count_in_the_512_bytes_and_the_error_names_them() {
        // One byte of magic, one of map, two of key, three of the value's header, five of the trailer.
        Map<String, String> full = Map.of("a", "x".repeat(512 - 12));
        assertEquals(512, Tags.encode(full, ALL).length());
        assertEquals(new Trailer(ALL, 0), Trailer.decode(Tags.encode(full, ALL)));
        IllegalArgumentException refusal =
                assertThrows(IllegalArgumentException.class, () -> Tags.encode(Map.of("a", "x".repeat(512 - 11)), ALL));
        assertEquals(
                "the tags take 508 bytes encoded, and the capabilities after them 5: must be at most 512"
                        + " (memberlist's limit for metadata)",
                refusal.getMessage());
    }

    @Test
    void a_member_that_restarts_says_behind_all_that_within_how_many_seconds_it_is_back() {
        Bytes stops = Trailer.announceRestart(bytes(WEB + FRAMES), 300);
        assertEquals(WEB + FRAMES + "48530202012c", stops.toString());
        assertEquals(new Trailer(ALL, 0, 300), Trailer.decode(stops));
        assertEquals(Map.of("role", "web"), Tags.decode(stops));
        assertEquals(new Trailer(ALL, 0, 3600), decode(WEB + FRAMES + "48530202ffff"), "no longer than an hour");
        assertEquals(
                new Trailer(ALL, 1), decode(WEB + FRAMES + "48530203012c00"), "another length is another version's");
    }

    @Test
    void a_member_that_names_voters_announces_their_digest() {
        Bytes names = Trailer.announceVoters(bytes(WEB + FRAMES), 0xCAFE0102);
        assertEquals(WEB + FRAMES + "48530304cafe0102", names.toString());
        assertEquals(0xCAFE0102, Trailer.voters(Trailer.announceRestart(names, 1)));
        assertEquals(new Trailer(ALL, 0), Trailer.decode(names));
        assertEquals(0, Trailer.voters(bytes(WEB + FRAMES)));
        assertEquals(0, Trailer.voters(bytes(WEB + FRAMES + "48530304cafe01")));
    }

    @Test
    void tags_that_leave_no_room_for_that_are_named() {
        Map<String, String> tags = Map.of("a", "x".repeat(512 - 12));
        IllegalArgumentException refusal =
                assertThrows(IllegalArgumentException.class, () -> Trailer.announceRestart(Tags.encode(tags, ALL), 60));
        assertEquals(
                "the tags and capabilities take 512 bytes encoded, and the announcement of a restart 6: must be"
                        + " at most 512 (memberlist's limit for metadata)",
                refusal.getMessage());
    }

    @Test
    void nonVoterAnnouncesItsTerm() {
        Bytes meta = Trailer.announceNonVoter(bytes(WEB + FRAMES), 300);
        assertEquals(bytes(WEB + FRAMES + "48530902012c"), meta);
        assertEquals(new Trailer(ALL, 0), Trailer.decode(meta));
        assertEquals(300, Trailer.nonVoterTerm(meta));
    }

    @Test
    void votersOfAGroupAreHiddenFromOtherGroups() {
        Bytes meta = Trailer.announceGroupVoters(bytes(WEB + FRAMES), -2, -3);
        assertEquals(bytes(WEB + FRAMES + "48530508fffffffefffffffd"), meta);
        assertEquals(new Trailer(ALL, 0), Trailer.decode(meta));
        assertEquals(-3, Trailer.groupVoters(meta, -2));
        assertEquals(0, Trailer.groupVoters(meta, 2));
        assertEquals(0, Trailer.voters(meta));
    }

    @Property(tries = 500)
    void known_records_survive_among_any_others(
            @ForAll("tags") Map<String, String> tags, @ForAll("others") List<byte[]> before, @ForAll byte[] junk) {
        String meta = Tags.encode(tags).toString()
                + hex(before)
                + FRAMES
                + HexFormat.of().formatHex(junk);
        Trailer trailer = decode(meta);
        assertTrue(trailer.capabilities().containsAll(ALL), trailer::toString);
        assertTrue(trailer.skipped() >= before.size(), trailer::toString);
        assertEquals(new TreeMap<>(tags), Tags.decode(bytes(meta)));
    }

    @Property(tries = 2000)
    void any_bytes_behind_the_tags_leave_the_tags_alone_and_throw_nothing(@ForAll byte[] junk) {
        Bytes meta = bytes(WEB + HexFormat.of().formatHex(junk));
        Trailer trailer = Trailer.decode(meta);
        assertTrue(trailer.skipped() <= 1 + junk.length / 4, trailer::toString);
        assertEquals(Map.of("role", "web"), Tags.decode(meta));
    }

    @Property(tries = 2000)
    void any_metadata_has_some_trailer(@ForAll byte[] meta, @ForAll boolean magic) {
        if (magic && meta.length > 0) {
            meta[0] = (byte) 0xFF;
        }
        Trailer trailer = Trailer.decode(Bytes.of(meta));
        assertTrue(Trailer.datacenter(Bytes.of(meta)).length() <= meta.length);
        assertTrue(ALL.containsAll(trailer.capabilities()), trailer::toString);
    }

    @Test
    void datacenterIsARecordOfVersionFour() {
        Bytes meta = Trailer.announceDatacenter(bytes(WEB), "eu");
        assertEquals(bytes(WEB + "485304026575"), meta);
        assertEquals("eu", Trailer.datacenter(Trailer.announceRestart(meta, 1)));
        assertEquals(0, Trailer.decode(meta).skipped());
        assertEquals("", Trailer.datacenter(bytes(WEB + "4853040265")));
    }

    @Provide
    Arbitrary<Map<String, String>> tags() {
        return Arbitraries.maps(Samples.texts(20), Samples.texts(20)).ofMaxSize(3);
    }

    /** Records of later versions. */
    @Provide
    Arbitrary<List<byte[]>> others() {
        Arbitrary<Integer> versions = Arbitraries.integers().between(11, 255);
        Arbitrary<byte[]> bodies = Arbitraries.bytes().array(byte[].class).ofMaxSize(30);
        return Combinators.combine(versions, bodies)
                .as((version, body) -> {
                    byte[] record = new byte[4 + body.length];
                    record[0] = 'H';
                    record[1] = 'S';
                    record[2] = (byte) (int) version;
                    record[3] = (byte) body.length;
                    System.arraycopy(body, 0, record, 4, body.length);
                    return record;
                })
                .list()
                .ofMaxSize(4);
    }

    private static String hex(List<byte[]> records) {
        StringBuilder text = new StringBuilder();
        records.forEach(record -> text.append(HexFormat.of().formatHex(record)));
        return text.toString();
    }

    private static Trailer decode(String hex) {
        return Trailer.decode(bytes(hex));
    }

    private static Bytes bytes(String hex) {
        return Bytes.of(HexFormat.of().parseHex(hex));
    }
}
