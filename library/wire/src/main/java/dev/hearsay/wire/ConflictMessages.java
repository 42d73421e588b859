package dev.hearsay.wire;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Versions;
import dev.hearsay.wire.message.Kind;
import dev.hearsay.wire.msgpack.Field;
import dev.hearsay.wire.msgpack.Fields;
import dev.hearsay.wire.msgpack.RawReader;
import dev.hearsay.wire.msgpack.RawWriter;
import dev.hearsay.wire.msgpack.ValueSizes;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the answers to Serf's query about a name conflict. An answer is the member that the sender knows
 * by that name.
 */
public final class ConflictMessages {
    private static final Bytes NOBODY = Bytes.of((byte) Kind.SERF_CONFLICT_ANSWER, (byte) 0xC0);

    private ConflictMessages() {}

    /**
     * The holder of a name, as one member knows it.
     *
     * @param status Serf's number: 1 alive, 2 leaving, 3 left, 4 failed
     */
    public record Holder(String name, Address address, Map<String, String> tags, int status, Versions versions) {}

    /** Encodes an answer; a null holder means that the name is unknown. */
    public static Bytes answer(@Nullable Holder holder) {
        if (holder == null) {
            return NOBODY;
        }
        SortedMap<String, String> tags = new TreeMap<>(holder.tags());
        RawWriter out = RawWriter.forPayload(ValueSizes.text(holder.name()) + Tags.size(tags));
        out.octet(Kind.SERF_CONFLICT_ANSWER);
        out.map(11);
        out.key(Field.ADDR).ip(holder.address());
        out.key(Field.DELEGATE_CUR).number(holder.versions().delegate());
        out.key(Field.DELEGATE_MAX).number(holder.versions().delegateMax());
        out.key(Field.DELEGATE_MIN).number(holder.versions().delegateMin());
        out.key(Field.NAME).text(holder.name());
        out.key(Field.PORT).number(holder.address().port());
        out.key(Field.PROTOCOL_CUR).number(holder.versions().protocol());
        out.key(Field.PROTOCOL_MAX).number(holder.versions().protocolMax());
        out.key(Field.PROTOCOL_MIN).number(holder.versions().protocolMin());
        out.key(Field.STATUS).number(holder.status());
        Tags.write(tags, out.key(Field.TAGS));
        return out.written();
    }

    /**
     * Returns the holder's address in an answer; null if the sender does not know the name.
     *
     * @throws WireException if the payload is not such an answer
     */
    public static @Nullable Address read(Bytes payload) throws WireException {
        byte[] bytes = payload.toArray();
        if (bytes.length == 0 || bytes[0] != Kind.SERF_CONFLICT_ANSWER) {
            throw new WireException(DropReason.UNKNOWN_KIND, "not an answer to a name conflict query");
        }
        Fields fields = new Fields(RawReader.afterKind(bytes));
        fields.read(Field.ADDR.bit() | Field.PORT.bit());
        return fields.optionalAddress(Field.ADDR, Field.PORT);
    }
}
