package dev.hearsay.gossipsub;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.EntryId;

/** Identifies a message: a peer delivers and forwards one message for each id that it remembers. Immutable. */
public final class MessageId implements Comparable<MessageId> {
    /** The most bytes in an id. A message with a longer one is dropped. */
    public static final int MAX_LENGTH = 128;

    private final Bytes bytes;

    private MessageId(Bytes bytes) {
        this.bytes = bytes;
    }

    /** Returns the id with a copy of these bytes. */
    public static MessageId of(byte[] bytes) {
        return new MessageId(Bytes.of(bytes));
    }

    /** Returns the id with these bytes. */
    public static MessageId of(Bytes bytes) {
        return new MessageId(requireNonNull(bytes, "bytes is null"));
    }

    /** Returns the bytes, as they are on the wire. */
    public Bytes bytes() {
        return bytes;
    }

    @Override
    public int compareTo(MessageId other) {
        return EntryId.compare(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof MessageId that && bytes.equals(that.bytes);
    }

    @Override
    public int hashCode() {
        return bytes.hashCode();
    }

    /** Returns the bytes in lower-case hexadecimal. */
    @Override
    public String toString() {
        return bytes.hex();
    }
}
