package dev.hearsay.gossipsub.router;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * How an implementation spells its default message id. All spell the same two things, the author and the sequence
 * number, so one spelling can be turned into another without the message. The router keeps Go's.
 */
public enum IdFormat {
    /** The author's id in binary, then the number in eight bytes. */
    GO,
    /** The author's encoded public key, then the number in eight bytes. */
    JAVASCRIPT,
    /** The author's id in base58, then the number in decimal. */
    RUST;

    /** An id that holds its key has two bytes before it: 0 and the key's length. */
    private static final int HEADER_BYTES = 2;

    /** Returns the format that an id has, judged by its first byte. */
    static IdFormat of(MessageId id) {
        return switch (id.bytes().length() <= Long.BYTES ? 0 : id.bytes().at(0)) {
            case 8 -> JAVASCRIPT;
            case '1', 'Q' -> RUST;
            default -> GO;
        };
    }

    /** Returns the id in Go's format. One that has no known format stays as it is. */
    static MessageId normalize(MessageId id) {
        return switch (of(id)) {
            case GO -> id;
            case JAVASCRIPT -> fromJavaScript(id);
            case RUST -> fromRust(id);
        };
    }

    /** Returns the id of a message in this format, or in Go's if this one cannot spell it. */
    public MessageId id(PeerId author, long sequence) {
        byte[] bytes = Arrays.copyOf(author.bytes().toArray(), author.bytes().length() + Long.BYTES);
        for (int i = 0; i < Long.BYTES; i++) {
            bytes[bytes.length - 1 - i] = (byte) (sequence >>> (Byte.SIZE * i));
        }
        MessageId id = MessageId.of(Bytes.adopt(bytes));
        MessageId spelled = spell(id);
        return spelled == null ? id : spelled;
    }

    /** Turns an id in Go's format into this one. Returns null if that takes a key which the id lacks, as with RSA. */
    @Nullable MessageId spell(MessageId id) {
        if (this == GO) {
            return id;
        }
        byte[] bytes = id.bytes().toArray();
        int split = bytes.length - Long.BYTES;
        if (split <= HEADER_BYTES) {
            return null;
        }
        if (this == JAVASCRIPT) {
            return bytes[0] == 0 ? MessageId.of(Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length)) : null;
        }
        long sequence = 0;
        for (int i = split; i < bytes.length; i++) {
            sequence = sequence << Byte.SIZE | (bytes[i] & 0xFF);
        }
        // The number is unsigned, and the browser's class library cannot print such a one.
        long tens = (sequence >>> 1) / 5;
        String decimal = (tens == 0 ? "" : Long.toString(tens)) + (sequence - 10 * tens);
        try {
            return MessageId.of(Bytes.of(PeerId.fromBytes(Bytes.adopt(Arrays.copyOf(bytes, split))) + decimal));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static MessageId fromJavaScript(MessageId id) {
        byte[] bytes = new byte[HEADER_BYTES + id.bytes().length()];
        bytes[1] = (byte) (id.bytes().length() - Long.BYTES);
        id.bytes().copyTo(bytes, HEADER_BYTES);
        return MessageId.of(Bytes.adopt(bytes));
    }

    private static MessageId fromRust(MessageId id) {
        String text = id.bytes().text();
        // Nothing separates the parts, but the ids of hashed, secp256k1 and Ed25519 keys have one length each.
        int split = text.startsWith("Qm") ? 46 : text.startsWith("16U") ? 53 : 52;
        long sequence = 0;
        for (int i = split; i < text.length(); i++) {
            int digit = text.charAt(i) - '0';
            if (digit < 0 || digit > 9) {
                return id;
            }
            sequence = 10 * sequence + digit;
        }
        try {
            return text.length() <= split ? id : GO.id(PeerId.parse(text.substring(0, split)), sequence);
        } catch (IllegalArgumentException e) {
            return id;
        }
    }
}
