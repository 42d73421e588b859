package dev.hearsay.node.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.lease.Cooldowns;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.wire.WireException;
import dev.hearsay.wire.message.StateCodec;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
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
        byte[] map = id.collection().getBytes(UTF_8);
        byte[] key = id.key().toArray();
        byte[] entry = version == null ? new byte[0] : StateCodec.encode(version);
        return ByteBuffer.allocate(2 + 2 * Short.BYTES + map.length + key.length + entry.length)
                .put((byte) status.ordinal())
                .putShort((short) map.length)
                .put(map)
                .putShort((short) key.length)
                .put(key)
                .put((byte) (version == null ? 0 : 1))
                .put(entry)
                .array();
    }

    /** Returns null if the message is malformed, or about other data than a cooldown. An unknown status is a refusal. */
    static @Nullable CooldownMessage decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            Status status = Status.values()[Math.min(Byte.toUnsignedInt(in.get()), Status.REFUSED.ordinal())];
            EntryId id = EntryId.first(StateKind.MAP, field(in).text(), field(in));
            Entry version = in.get() == 0 ? null : StateCodec.decode(bytes, in.position());
            return id.collection().startsWith(Cooldowns.MAP)
                            && (version == null || version.id().equals(id))
                    ? new CooldownMessage(status, id, version)
                    : null;
        } catch (BufferUnderflowException | WireException e) {
            return null;
        }
    }

    private static Bytes field(ByteBuffer in) {
        byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(bytes);
        return Bytes.adopt(bytes);
    }
}
