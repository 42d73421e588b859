package dev.hearsay.node.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.wire.WireException;
import dev.hearsay.wire.message.StateCodec;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes the request {@code hearsay.confirm} and its reply, as docs/internals/wire.md describes. Readers ignore further bytes. */
final class ConfirmCodec {
    private static final Standing[] STANDINGS = Standing.values();

    private ConfirmCodec() {}

    static byte[] encode(ConfirmRequest request) {
        List<byte[]> names = new ArrayList<>();
        names.add(request.member().getBytes(UTF_8));
        EntryId wanted = request.wanted();
        if (wanted != null) {
            names.add(wanted.collection().getBytes(UTF_8));
            names.add(wanted.key().toArray());
        }
        return encode(request.confirmers(), names, request.entries());
    }

    static byte[] encode(ConfirmReply reply) {
        List<byte[]> names = new ArrayList<>();
        reply.members().forEach(name -> names.add(name.getBytes(UTF_8)));
        return encode(reply.standing().ordinal(), names, reply.entries());
    }

    private static byte[] encode(long number, List<byte[]> names, List<Entry> entries) {
        List<byte[]> versions = new ArrayList<>(entries.size());
        entries.forEach(entry -> versions.add(StateCodec.encode(entry)));
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES + size(names) + size(versions));
        out.putLong(number);
        writeList(names, out);
        writeList(versions, out);
        return out.array();
    }

    private static int size(List<byte[]> items) {
        int size = Integer.BYTES;
        for (byte[] item : items) {
            size += Integer.BYTES + item.length;
        }
        return size;
    }

    private static void writeList(List<byte[]> items, ByteBuffer out) {
        out.putInt(items.size());
        items.forEach(item -> out.putInt(item.length).put(item));
    }

    /** Returns null if the request is malformed. */
    static @Nullable ConfirmRequest decodeRequest(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            long confirmers = in.getLong();
            List<byte[]> names = readList(in);
            EntryId wanted = names.size() < 3
                    ? null
                    : EntryId.first(StateKind.MAP, new String(names.get(1), UTF_8), Bytes.adopt(names.get(2)));
            return names.isEmpty()
                    ? null
                    : new ConfirmRequest(new String(names.get(0), UTF_8), confirmers, wanted, readEntries(in));
        } catch (BufferUnderflowException | WireException e) {
            return null;
        }
    }

    /** A malformed reply or an unknown status is a refusal. */
    static ConfirmReply decodeReply(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            long status = in.getLong();
            List<String> members = new ArrayList<>();
            readList(in).forEach(name -> members.add(new String(name, UTF_8)));
            boolean known = status >= 0 && status <= Standing.UNREACHABLE.ordinal();
            return new ConfirmReply(known ? STANDINGS[(int) status] : Standing.REFUSED, members, readEntries(in));
        } catch (BufferUnderflowException | WireException e) {
            return ConfirmReply.of(Standing.REFUSED);
        }
    }

    private static List<Entry> readEntries(ByteBuffer in) throws WireException {
        List<Entry> entries = new ArrayList<>();
        for (byte[] item : readList(in)) {
            entries.add(StateCodec.decode(item, 0));
        }
        return entries;
    }

    private static List<byte[]> readList(ByteBuffer in) {
        List<byte[]> items = new ArrayList<>();
        for (int left = readLength(in); left > 0; left--) {
            byte[] item = new byte[readLength(in)];
            in.get(item);
            items.add(item);
        }
        return items;
    }

    private static int readLength(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return length;
    }
}
