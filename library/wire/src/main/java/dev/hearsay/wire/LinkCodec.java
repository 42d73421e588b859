package dev.hearsay.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.hearsay.wire.message.Kind;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One end of a link on the wire: a greeting, then records. A record holds chunks, each preceded by its length in four
 * bytes. The settings are read for each record, so keys can change while the link is open. Not thread-safe, and of no
 * use after a {@link WireException}.
 */
public final class LinkCodec {
    /** The bytes in front of a record's content. */
    public static final int HEADER_BYTES = 4;

    /** The most bytes that sealing adds after the content. */
    public static final int TRAILER_BYTES = LinkCipher.TAG_BYTES;

    /** The most bytes of content in a record. */
    public static final int MAX_CONTENT_BYTES = 65 << 10;

    private static final int VERSION = 1;
    private static final int SALT_BYTES = 16;
    private static final int GREETING_BYTES = 2 + SALT_BYTES;
    private static final int ENCRYPTED = 1 << 24;
    private static final byte[] PURPOSE = "hearsay link".getBytes(UTF_8);

    private final Supplier<WireConfig> config;
    private final boolean opener;
    private final byte[] salt = new byte[SALT_BYTES];
    private @Nullable LinkCipher out;
    private @Nullable LinkCipher in;
    private long recordsOut;
    private long recordsIn;

    /** Gathers a greeting or record. */
    private ByteBuffer rest = ByteBuffer.allocate(GREETING_BYTES);

    /** Creates the codec of the side that opened the connection, or of the other. */
    public LinkCodec(Supplier<WireConfig> config, boolean opener) {
        this.config = config;
        this.opener = opener;
        new SecureRandom().nextBytes(salt);
    }

    /** Returns the first bytes to send. The opener's begin with the label, which {@link StreamDecoder} checks and removes. */
    public byte[] greeting() {
        WireConfig labelled = opener ? config.get() : WireConfig.PLAIN;
        byte[] bytes = new byte[LabelHeader.size(labelled) + GREETING_BYTES];
        ByteBuffer.wrap(bytes)
                .position(LabelHeader.write(labelled, bytes, 0))
                .put((byte) Kind.LINK)
                .put((byte) VERSION)
                .put(salt);
        return bytes;
    }

    /** Returns whether the peer's greeting has arrived, so that records can be sealed. */
    public boolean greeted() {
        return in != null;
    }

    /**
     * Completes a record in place, and returns its length.
     *
     * @param record from index 0 to its limit: room for the header, the content, room for the trailer
     */
    public int seal(ByteBuffer record) {
        int length = record.limit() - HEADER_BYTES - TRAILER_BYTES;
        long number = recordsOut++;
        Keyring keyring = config.get().encrypting();
        if (keyring == null) {
            record.putInt(0, length);
            return HEADER_BYTES + length;
        }
        requireNonNull(out).encrypt(keyring.primary(), number, record.slice(HEADER_BYTES, length + TRAILER_BYTES));
        record.putInt(0, ENCRYPTED | (length + TRAILER_BYTES));
        return record.limit();
    }

    /**
     * Consumes received bytes, and hands on the chunks of complete records. A chunk is valid during its call only.
     *
     * @throws WireException if the bytes are malformed or not authentic
     */
    public void feed(ByteBuffer bytes, Consumer<ByteBuffer> chunks) throws WireException {
        while (bytes.hasRemaining()) {
            // With a key every record goes through the array, where decrypting is faster.
            if (rest.position() == 0 && config.get().keyring() == null) {
                int whole = needed(bytes, bytes.position(), bytes.remaining());
                if (whole <= bytes.remaining()) {
                    read(take(bytes, whole), chunks);
                    continue;
                }
            }
            int needed = needed(rest, 0, rest.position());
            if (needed > rest.capacity()) {
                rest = ByteBuffer.allocate(needed).put(rest.flip());
            }
            rest.put(take(bytes, Math.min(bytes.remaining(), needed - rest.position())));
            if (rest.position() == needed(rest, 0, rest.position())) {
                read(rest.flip(), chunks);
                rest.clear();
            }
        }
    }

    /** Returns the length of what starts there, as far as the available bytes tell. */
    private int needed(ByteBuffer bytes, int start, int available) throws WireException {
        if (!greeted()) {
            return GREETING_BYTES;
        }
        if (available < HEADER_BYTES) {
            return HEADER_BYTES;
        }
        int length = bytes.getInt(start) & ~ENCRYPTED;
        if (length < 0 || length > MAX_CONTENT_BYTES + TRAILER_BYTES) {
            throw new WireException(
                    DropReason.TOO_LONG, "a connection's record has more than " + MAX_CONTENT_BYTES + " bytes");
        }
        return HEADER_BYTES + length;
    }

    private void read(ByteBuffer unit, Consumer<ByteBuffer> chunks) throws WireException {
        if (!greeted()) {
            readGreeting(unit);
            return;
        }
        ByteBuffer content = open(unit);
        int end = content.limit();
        while (content.hasRemaining()) {
            int length = content.remaining() < Integer.BYTES ? -1 : content.getInt();
            if (length < 0 || length > content.remaining()) {
                throw new WireException(DropReason.TRUNCATED, "a connection's record ends inside a chunk");
            }
            int next = content.position() + length;
            chunks.accept(content.limit(next));
            content.limit(end).position(next);
        }
    }

    private void readGreeting(ByteBuffer greeting) throws WireException {
        if (greeting.get() != Kind.LINK || greeting.get() != VERSION) {
            throw new WireException(
                    DropReason.MALFORMED,
                    "no greeting on the connection: the peer has another label or version, or does not admit this address");
        }
        byte[] theirs = new byte[SALT_BYTES];
        greeting.get(theirs);
        out = cipher(opener, salt, theirs);
        in = cipher(!opener, theirs, salt);
    }

    private LinkCipher cipher(boolean fromOpener, byte[] sender, byte[] receiver) {
        byte[] label = config.get().labelBytes();
        return new LinkCipher(ByteBuffer.allocate(PURPOSE.length + 1 + 2 * SALT_BYTES + label.length)
                .put(PURPOSE)
                .put((byte) (fromOpener ? 1 : 0))
                .put(sender)
                .put(receiver)
                .put(label)
                .array());
    }

    private ByteBuffer open(ByteBuffer record) throws WireException {
        long number = recordsIn++;
        WireConfig now = config.get();
        Keyring keyring = now.keyring();
        if ((record.getInt() & ENCRYPTED) == 0) {
            if (keyring != null && now.verifyIncoming()) {
                throw new WireException(DropReason.NOT_ENCRYPTED, "the connection is not encrypted");
            }
            return record;
        }
        if (keyring == null) {
            throw new WireException(DropReason.ENCRYPTED, "the connection is encrypted, and this member has no key");
        }
        return requireNonNull(in).decrypt(keyring, number, record);
    }

    private static ByteBuffer take(ByteBuffer from, int length) {
        ByteBuffer part = from.slice(from.position(), length);
        from.position(from.position() + length);
        return part;
    }
}
