package dev.hearsay.core;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.membership.AdmissionCheck;
import dev.hearsay.core.membership.Call;
import dev.hearsay.core.membership.DenseMemberTable;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.OwnLineage;
import dev.hearsay.core.membership.Peers;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members that take the place of Serf's agents. The length of the metadata is the process, so Serf's have none. */
class ReplacingSerfTest {
    private static final Peers PEERS = new Peers() {
        @Override
        public boolean can(Member member, Ability ability) {
            return false;
        }

        @Override
        public int process(Bytes meta) {
            return meta.length();
        }
    };

    private final RecordingOutbox out = new RecordingOutbox();

    @ParameterizedTest
    @CsvSource({
        "0, ALIVE, true, 16",
        "0, SUSPECT, true, 16",
        "0, DEAD, true, 16",
        "0, LEFT, true, 4",
        "0, ALIVE, false, 16",
        "0, DEAD, false, 4",
        "1, ALIVE, true, 4",
        "1, DEAD, true, 4"
    })
    void announcesItsAddressAsSerfListsIt(int partnerProcess, MemberState listed, boolean first, int width) {
        Node node = start(1);
        MemberClaim partner = claim(2, address(2), partnerProcess, MemberState.ALIVE);
        if (!first) {
            join(node, 1, partner, claim(3, address(3), 0, MemberState.ALIVE));
        }
        Address wide = Address.of(new byte[] {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1, 10, 0, 0, 1}, 7946);
        join(node, first ? 1 : 2, partner, claim(1, wide, 0, listed));

        assertEquals(width, node.self().address().ipLength());
    }

    /** Both have settled through n2, with other seeds, and have not heard of each other. */
    @ParameterizedTest
    @CsvSource({
        "0, ALIVE, 2, true",
        "0, SUSPECT, 2, true",
        "0, DEAD, 2, false",
        "0, ALIVE, 9, false",
        "1, ALIVE, 2, false"
    })
    void membersThatListOneSerfAgentMerge(int process, MemberState state, int host, boolean merges) {
        OwnLineage one = settled(1, process);
        OwnLineage other = settled(3, process);
        List<MemberClaim> list =
                List.of(claim(3, address(3), 1, MemberState.ALIVE), claim(2, address(host), process, state));

        assertEquals(merges, one.refuse(list, other.encode(Call.ROUTINE), Call.ROUTINE) == null, "as the caller");
        assertEquals(merges, one.refuse(list, other.encode(Call.ROUTINE), null) == null, "as the callee");
    }

    /** A lineage that cannot be read counts as none, and merges with any. */
    @ParameterizedTest
    @CsvSource({"4, 0, false", "2, 3, true"})
    void stageAndCallThatOnlyTheLastReleaseSendsAreRead(byte stage, byte call, boolean isToASeed) {
        byte[] bytes = settled(3, 0).encode(Call.ROUTINE).toArray();
        bytes[0] = stage;
        bytes[2 + Long.BYTES + Long.BYTES * bytes[1 + Long.BYTES]] = call;

        var refusal = settled(1, 0).refuse(List.of(), Bytes.adopt(bytes), null);

        assertEquals(isToASeed, requireNonNull(refusal).isFinal());
    }

    @Test
    void exchangesCarryTheLineageAfterOneWithoutIt() {
        OwnLineage lineage = settled(1, 0);

        IntStream.range(0, 3).forEach(round -> assertTrue(lineage.takeNews()));
        assertFalse(lineage.takeNews());
    }

    @Test
    void aRefusalBeforeTheFirstCallToASeedIsNotFinal() {
        Node node = start(3);
        node.state().beginLineage(new OwnLineage.Stored(List.of(), List.of()), 0, 0, 0);
        OwnLineage fresh = node.state().lineage();
        fresh.addSeeds(List.of("n1"));
        OwnLineage pool = settled(1, 0);

        assertFalse(requireNonNull(fresh.refuse(List.of(), pool.encode(Call.ROUTINE), Call.ROUTINE))
                .isFinal());
        assertFalse(requireNonNull(pool.refuse(List.of(), fresh.encode(Call.ROUTINE), Call.ROUTINE))
                .isFinal());
    }

    private OwnLineage settled(int number, int partnerProcess) {
        Node node = start(number);
        node.state().beginLineage(new OwnLineage.Stored(List.of(8L * number), List.of()), 0, 0, 0);
        OwnLineage lineage = node.state().lineage();
        lineage.addSeeds(List.of("seed of " + number));
        join(node, 1, claim(2, address(2), partnerProcess, MemberState.ALIVE));
        lineage.merge(List.of(claim(2, address(2), partnerProcess, MemberState.ALIVE)), Bytes.EMPTY, 0);
        return lineage;
    }

    private Node start(int number) {
        Identity self = new Identity("n" + number, address(number), Bytes.of("p"), Versions.SERF, 100);
        Node node = new Node(
                self,
                Config.lan(),
                new DenseMemberTable(),
                new TestSizes(),
                1,
                PEERS,
                AdmissionCheck.ANYBODY,
                NodeDelegate.SERF);
        node.start(0, out);
        return node;
    }

    private void join(Node node, long stream, MemberClaim... reply) {
        node.join(stream, address(2), Call.SEED, false, out);
        node.onStreamReply(stream, new StreamMessage.PushPull(false, List.of(reply), null), 0, out);
    }

    private static MemberClaim claim(int number, Address address, int process, MemberState state) {
        return new MemberClaim("n" + number, 1, address, Bytes.adopt(new byte[process]), Versions.SERF, state);
    }

    private static Address address(int number) {
        return Address.ipv4(10, 0, 0, number, 7946);
    }
}
