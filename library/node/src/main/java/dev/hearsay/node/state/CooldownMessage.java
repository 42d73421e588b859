package dev.hearsay.node.state;

import static dev.hearsay.wire.binary.Width.U16;

import dev.hearsay.api.lease.Cooldowns;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import dev.hearsay.wire.message.StateCodec;
import org.jspecify.annotations.Nullable;

/**
 * A member's version of one cooldown, as release 0.5's request and reply. The receiver of either merges it.
 *
 * <p>The bytes are the status; the map's name and the key, each after its length of two bytes; and 1 and the entry, or 0.
 * Readers ignore further bytes.
 *
 * @param version which may be deleted or expired; null if the sender has none
 */
record CooldownMessage(Status status, EntryId id, @Nullable Entry version) {
    /** The ordinal is on the wire. */
    enum Status {
        /** The sender has this version, in its store if it has one. */
        KEPT,
        /** It knows of no cooldown, but has not received the state yet. */
        NOT_YET,
        /** Its state is full or switched off, or its store fails. */
        REFUSED
    }

    byte[] encode() {
        BinaryWriter out = new BinaryWriter().ordinal(status).text(id.collection());
        out.bytes(U16, id.key().toArray()).optional(version, entry -> out.raw(StateCodec.encode(entry)));
        return out.toArray();
    }

    /** Returns null if the message is malformed, or about other data than a cooldown. An unknown status is a refusal. */
    static @Nullable CooldownMessage decode(byte[] bytes) {
        return BinaryReader.readOrNull(bytes, in -> {
            Status status = in.ordinal(Status.values(), Status.REFUSED);
            EntryId id = EntryId.first(StateKind.MAP, in.text(), Bytes.adopt(in.bytes(U16)));
            Entry version = in.optional(in::restAsEntry);
            boolean fits = version == null || version.id().equals(id);
            return fits && id.collection().startsWith(Cooldowns.MAP) ? new CooldownMessage(status, id, version) : null;
        });
    }
}
