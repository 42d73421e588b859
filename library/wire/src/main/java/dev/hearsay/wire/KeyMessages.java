package dev.hearsay.wire;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Message;
import dev.hearsay.core.query.Replies;
import dev.hearsay.wire.message.Kind;
import dev.hearsay.wire.msgpack.Field;
import dev.hearsay.wire.msgpack.Fields;
import dev.hearsay.wire.msgpack.RawReader;
import dev.hearsay.wire.msgpack.RawWriter;
import dev.hearsay.wire.msgpack.ValueSizes;
import java.util.ArrayList;
import java.util.List;

/** The payloads of Serf's queries about keys, and of the answers to them. */
public final class KeyMessages {
    public static final String INSTALL = Replies.INTERNAL + "install-key";
    public static final String USE = Replies.INTERNAL + "use-key";
    public static final String REMOVE = Replies.INTERNAL + "remove-key";
    public static final String LIST = Replies.INTERNAL + "list-keys";

    private static final List<String> QUERIES = List.of(INSTALL, USE, REMOVE, LIST);

    private static final long ANSWER_FIELDS =
            Field.KEYS.bit() | Field.MESSAGE.bit() | Field.PRIMARY_KEY.bit() | Field.RESULT.bit();

    /** Longest message for people that we keep, in bytes. */
    private static final int MESSAGE_BYTES = 1024;

    /** Longest key in Base64. */
    private static final int KEY_TEXT_BYTES = 64;

    private KeyMessages() {}

    /**
     * A member's answer to a query about keys.
     *
     * @param keys all keys it has, in Base64; none unless it was asked for them
     * @param message for people; empty if there is nothing to say
     * @param primaryKey the key it encrypts with, in Base64; empty unless it was asked
     * @param result whether it could do what it was asked
     */
    public record Answer(List<String> keys, String message, String primaryKey, boolean result) {}

    /** Returns whether the message is a query about keys. */
    static boolean isQuery(Message message) {
        return message instanceof Message.Query query && QUERIES.contains(query.name());
    }

    /** Returns the payload of a query that is about that key. */
    public static Bytes request(GossipKey key) {
        return request(key.secret());
    }

    /** Returns the payload of a query that asks for all keys. */
    public static Bytes listRequest() {
        return request(new byte[0]);
    }

    private static Bytes request(byte[] key) {
        RawWriter out = RawWriter.forPayload(key.length);
        out.octet(Kind.SERF_KEY_REQUEST);
        out.map(1);
        out.key(Field.KEY).bytes(key, key.length);
        return out.written();
    }

    /**
     * Decodes the key that a query is about.
     *
     * @throws WireException if the payload has no valid key
     */
    public static GossipKey readRequest(Bytes payload) throws WireException {
        Fields fields = new Fields(open(payload, Kind.SERF_KEY_REQUEST));
        fields.read(Field.KEY.bit());
        try {
            return GossipKey.of(fields.bytes(Field.KEY, KEY_TEXT_BYTES).toArray());
        } catch (IllegalArgumentException e) {
            throw new WireException(DropReason.MALFORMED, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the payload of an answer. */
    public static Bytes answer(Answer answer) {
        RawWriter out = RawWriter.forPayload(ValueSizes.text(answer.message() + answer.primaryKey())
                + answer.keys().stream().mapToLong(ValueSizes::text).sum());
        out.octet(Kind.SERF_KEY_ANSWER);
        out.map(4);
        out.key(Field.KEYS);
        if (answer.keys().isEmpty()) {
            out.nil();
        } else {
            out.array(answer.keys().size());
            answer.keys().forEach(out::text);
        }
        out.key(Field.MESSAGE).text(answer.message());
        out.key(Field.PRIMARY_KEY).text(answer.primaryKey());
        out.key(Field.RESULT).bool(answer.result());
        return out.written();
    }

    /**
     * Decodes an answer.
     *
     * @throws WireException if the payload is not such an answer
     */
    public static Answer readAnswer(Bytes payload) throws WireException {
        RawReader in = open(payload, Kind.SERF_KEY_ANSWER);
        Fields fields = new Fields(in);
        fields.read(ANSWER_FIELDS);
        List<String> keys = new ArrayList<>();
        String message = fields.prose(Field.MESSAGE, MESSAGE_BYTES);
        String primary = fields.text(Field.PRIMARY_KEY, KEY_TEXT_BYTES);
        boolean result = fields.flag(Field.RESULT);
        if (fields.enter(Field.KEYS)) {
            int count = in.array();
            for (int i = 0; i < count; i++) {
                String key = in.text(KEY_TEXT_BYTES);
                if (key == null) {
                    throw new WireException(
                            DropReason.MALFORMED, "an entry in the list of keys is too long or not UTF-8");
                }
                keys.add(key);
            }
        }
        return new Answer(List.copyOf(keys), message, primary, result);
    }

    private static RawReader open(Bytes payload, int kind) throws WireException {
        byte[] bytes = payload.toArray();
        if (bytes.length == 0 || bytes[0] != kind) {
            throw new WireException(DropReason.UNKNOWN_KIND, "not Serf's message " + kind + " about keys");
        }
        return RawReader.afterKind(bytes);
    }
}
