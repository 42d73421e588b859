package dev.hearsay.node.state.room;

import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import org.jspecify.annotations.Nullable;

/**
 * Asks a {@link RoomLedger} to renew a member's credit. The bytes of the request and its reply are described in
 * library/wire/design/wire-format.md.
 *
 * @param spent what the member has written beyond its last grant; negative for a rest that it gives back
 * @param needed what the first of its waiting writes takes
 * @param limit the member's own limits
 * @param wantsAdvance whether a write has had to wait although the last grant is fresh, as in a load
 */
record RoomRequest(Room spent, Room needed, Room limit, boolean wantsAdvance) {
    byte[] encode() {
        return new BinaryWriter()
                .i64(spent.entries(), spent.bytes(), needed.entries(), needed.bytes(), limit.entries(), limit.bytes())
                .flag(wantsAdvance)
                .toArray();
    }

    /** Returns null if the request is malformed. */
    static @Nullable RoomRequest decode(byte[] bytes) {
        return BinaryReader.readOrNull(bytes, in -> new RoomRequest(room(in), room(in), room(in), in.flag()));
    }

    /** A refusal, for which null stands, is empty. */
    static byte[] encodeGrant(@Nullable Room grant) {
        return grant == null
                ? new byte[0]
                : new BinaryWriter().i64(grant.entries(), grant.bytes()).toArray();
    }

    static @Nullable Room decodeGrant(byte[] bytes) {
        return BinaryReader.readOrNull(bytes, RoomRequest::room);
    }

    private static Room room(BinaryReader in) {
        return new Room(in.i64(), in.i64());
    }
}
