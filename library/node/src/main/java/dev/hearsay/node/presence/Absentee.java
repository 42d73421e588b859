package dev.hearsay.node.presence;

import static dev.hearsay.wire.binary.Width.U16;
import static dev.hearsay.wire.binary.Width.U8;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Versions;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.presence.Absence.State;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import java.util.List;

/**
 * A member that misses pings, as an older member describes it to a newcomer. library/wire/design/wire-format.md has the encoding.
 *
 * @param state never {@link State#SUSPECTED}: a suspect is passed on as failed
 * @param seconds how long the receiver remembers the absentee
 * @param lossSize if the sender has the absentee in doubt, the size of the cluster that its loss began in; otherwise 0
 * @param meta the metadata of an absentee in doubt; otherwise empty
 */
record Absentee(String name, Address address, State state, int seconds, int lossSize, Bytes meta) {
    /** The states' codes on the wire. An unknown code shows no end. */
    private static final int FAILED = Integer.MAX_VALUE;

    private static final int REFUSED = Integer.MAX_VALUE - 1;
    private static final int DROPPED = -1;

    static final RequestType<byte[], byte[]> REQUEST = RequestType.of("hearsay.absentees");

    /** The count has one byte. Further absentees are left out, because one is enough to report a loss. */
    static final int MAX_COUNT = 255;

    Absentee(String name, Address address, State state, int seconds) {
        this(name, address, state, seconds, 0, Bytes.EMPTY);
    }

    ClusterMember toMember() {
        return ApiConversion.toApi(
                new Member(new MemberClaim(name, 0, address, meta, Versions.SERF, MemberState.DEAD), false, 0));
    }

    static byte[] encode(List<Absentee> absentees) {
        List<Absentee> sent = absentees.stream().limit(MAX_COUNT).toList();
        BinaryWriter out = new BinaryWriter();
        out.list(U8, sent, each -> each.write(out));
        if (sent.stream().anyMatch(each -> each.lossSize != 0 || each.meta.length() > 0)) {
            out.list(U8, sent, each -> out.i32(each.lossSize).bytes(U16, each.meta.toArray()));
        }
        return out.toArray();
    }

    private void write(BinaryWriter out) {
        out.text(name)
                .bytes(U8, address.ip())
                .u16(address.port())
                .i32(state == State.DROPPED ? DROPPED : state == State.REFUSED ? REFUSED : FAILED)
                .i32(seconds);
    }

    /** Decodes a list and ignores what follows it, or throws {@link IllegalArgumentException}. */
    static List<Absentee> decode(byte[] bytes) {
        BinaryReader in = new BinaryReader("the list of absentees", bytes);
        List<Absentee> all = in.list(
                U8, () -> new Absentee(in.text(), Address.of(in.bytes(U8), in.u16()), stateOf(in.i32()), in.i32()));
        return in.hasMore() && in.u8() == all.size()
                ? all.stream().map(each -> each.readDoubt(in)).toList()
                : all;
    }

    private static State stateOf(int code) {
        return code == DROPPED ? State.DROPPED : code == REFUSED ? State.REFUSED : State.FAILED;
    }

    private Absentee readDoubt(BinaryReader in) {
        return new Absentee(name, address, state, seconds, in.i32(), Bytes.adopt(in.bytes(U16)));
    }
}
