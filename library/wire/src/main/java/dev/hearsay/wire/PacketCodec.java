package dev.hearsay.wire;

import dev.hearsay.core.Message;
import dev.hearsay.core.Sizes;
import dev.hearsay.wire.compression.Compressor;
import dev.hearsay.wire.compression.Decompressor;
import dev.hearsay.wire.message.Kind;
import dev.hearsay.wire.message.MessageCodec;
import dev.hearsay.wire.msgpack.RawReader;
import dev.hearsay.wire.msgpack.RawWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.zip.CRC32;

/**
 * Packets (UDP): bytes to messages and back. The layers, from inside out, are those of memberlist:
 *
 * <pre>
 *   message - compound - compression - checksum - encryption - label
 * </pre>
 *
 * <p>On the way out a packet passes them from left to right, on the way in from right to left. {@link WireConfig} says which
 * are there. Compression is understood in any case, also of single parts of a compound.
 *
 * <p>Not thread-safe: one codec per event loop. Every drop is counted once, in the counters handed to the constructor.
 */
public final class PacketCodec {
    private static final int PIECE_BYTES = 4096;

    private final Sizes sizes = new MemberlistSizes();
    private final MessageCodec messages;
    private final CRC32 crc = new CRC32();
    private final Compressor compressor = new Compressor();
    private final Decompressor decompressor = new Decompressor();
    private final Encryption encryption;
    private final Supplier<WireConfig> configs;
    private final DropCounters drops;

    /** The configuration for the current packet. */
    private WireConfig config = WireConfig.PLAIN;

    /** The plaintext of the current packet. */
    private byte[] decrypted = {};

    private boolean authenticated;

    /** The last expanded part, and how many more bytes the current packet may expand to. */
    private byte[] expanded = new byte[PIECE_BYTES];

    private int expandable;

    /** How many more compound parts the current packet may have. */
    private int partsLeft;

    /** Makes a codec without encryption and label, which counts what it drops there. */
    public PacketCodec(DropCounters drops) {
        this(() -> WireConfig.PLAIN, drops);
    }

    /**
     * Makes a codec.
     *
     * @param configs asked for each packet, so that keys can change while a node runs
     * @param drops where it counts what it drops
     */
    public PacketCodec(Supplier<WireConfig> configs, DropCounters drops) {
        this(configs, drops, new Encryption());
    }

    PacketCodec(Supplier<WireConfig> configs, DropCounters drops, Encryption encryption) {
        this.configs = configs;
        this.messages = new MessageCodec(drops);
        this.drops = drops;
        this.encryption = encryption;
    }

    /**
     * Encodes a packet. One that carries news has a checksum, so that a flipped bit is not believed and gossiped on. A
     * bare ping, indirect ping, ack or nack has none, as in memberlist.
     *
     * @throws IllegalArgumentException if a compound has more than {@link Limits#PARTS_SENT} parts, nests deeper than
     *     {@link Limits#COMPOUND_DEPTH}, or has a part of more than 65,535 bytes
     */
    public byte[] encode(Message message) {
        return encode(message, ChecksumHeader.isSentWith(message));
    }

    /** Encodes a packet with or without a checksum. Receivers accept both. */
    public byte[] encode(Message message, boolean checksum) {
        config = configs.get();
        int missing = checksum ? 0 : ChecksumHeader.SIZE;
        byte[] packet = new byte[sizes.of(message) + config.packetOverhead() - missing];
        int length = wrap(message, checksum, packet);
        return length == packet.length ? packet : Arrays.copyOf(packet, length);
    }

    /**
     * Writes all layers into one array. It reserves their headers from the outside in, and fills them from the inside
     * out.
     */
    private int wrap(Message message, boolean checksum, byte[] target) {
        Keyring keyring = config.encrypting();
        int encrypted = LabelHeader.write(config, target, 0);
        int sealed = encrypted + (keyring == null ? 0 : Encryption.HEAD);
        int content = sealed + (checksum ? ChecksumHeader.SIZE : 0);
        RawWriter out = new RawWriter(target, content);
        writeParts(message, out, 1);
        int end = out.position();
        if (config.compress()) {
            end = compressor.shorten(target, content, end);
        }
        if (checksum) {
            seal(target, sealed, end);
        }
        if (keyring != null) {
            end = encryption.encrypt(keyring, target, encrypted, end, 0, config.labelBytes());
        }
        return end;
    }

    private static void writeParts(Message message, RawWriter out, int depth) {
        if (!(message instanceof Message.Compound compound)) {
            MessageCodec.write(message, out);
            return;
        }
        List<Message> parts = compound.parts();
        if (parts.size() > Limits.PARTS_SENT || depth > Limits.COMPOUND_DEPTH) {
            throw new IllegalArgumentException("compound of " + parts.size() + " parts at depth " + depth
                    + ": must be at most " + Limits.PARTS_SENT + " parts, " + Limits.COMPOUND_DEPTH + " deep");
        }
        out.octet(Kind.COMPOUND);
        out.octet(parts.size());
        int lengthAt = out.position();
        out.reserve(2 * parts.size());
        for (Message part : parts) {
            int start = out.position();
            writeParts(part, out, depth + 1);
            int length = out.position() - start;
            if (length > 0xFFFF) {
                throw new IllegalArgumentException(
                        "part of a compound has " + length + " bytes: must be at most 65535");
            }
            out.u16At(lengthAt, length);
            lengthAt += 2;
        }
    }

    private void seal(byte[] target, int from, int to) {
        RawWriter header = new RawWriter(target, from);
        header.octet(Kind.CHECKSUM);
        header.u32At(from + 1, checksum(target, from + ChecksumHeader.SIZE, to));
    }

    /**
     * Decodes a packet.
     *
     * <p>A compound keeps the parts that can be understood, perhaps none; the others are counted. Nothing of the packet
     * array is kept.
     *
     * @throws WireException if nothing of the packet can be understood
     * @throws IndexOutOfBoundsException if offset and length do not lie inside the array
     */
    public Message decode(byte[] packet, int offset, int length) throws WireException {
        Objects.checkFromIndexSize(offset, length, packet.length);
        config = configs.get();
        expandable = Limits.PACKET_EXPANDED_BYTES;
        partsLeft = Limits.PACKET_PARTS;
        authenticated = false;
        try {
            return unlabel(packet, offset, offset + length);
        } catch (WireException e) {
            drops.count(e.reason());
            throw e;
        }
    }

    /**
     * Returns whether the packet decoded last was encrypted with one of our keys, so that its sender belongs to the
     * cluster.
     */
    public boolean authenticated() {
        return authenticated;
    }

    private Message unlabel(byte[] packet, int from, int to) throws WireException {
        refuseEmpty(from, to);
        int header = LabelHeader.check(config, packet, from, to);
        if (header < 0) {
            throw new WireException(DropReason.TRUNCATED, "the packet ends inside its label");
        }
        return decrypt(packet, from + header, to);
    }

    private Message decrypt(byte[] packet, int from, int to) throws WireException {
        Keyring keyring = config.keyring();
        if (keyring != null && Encryption.possible(packet, from, to)) {
            decrypted = decrypted.length < to - from ? new byte[to - from] : decrypted;
            int length = encryption.decrypt(keyring, packet, from, to, 0, config.labelBytes(), decrypted);
            if (length != Encryption.NO_KEY_FITS) {
                authenticated = true;
                return verify(decrypted, 0, length);
            }
            if (config.verifyIncoming()) {
                // It may also be a plain ping. Only parsing a stranger's bytes could tell.
                throw new WireException(DropReason.NOT_DECRYPTED, Encryption.NO_KEY_FITS_TEXT);
            }
        }
        if (looksEncrypted(packet, from, to)) {
            throw keyring == null
                    ? new WireException(
                            DropReason.ENCRYPTED, "the sender encrypts, and encryption is not configured here")
                    : new WireException(DropReason.NOT_DECRYPTED, Encryption.NO_KEY_FITS_TEXT);
        }
        if (keyring != null && config.verifyIncoming()) {
            throw new WireException(
                    DropReason.NOT_ENCRYPTED, "encryption is configured here, but the sender does not encrypt");
        }
        return verify(packet, from, to);
    }

    private Message verify(byte[] packet, int from, int to) throws WireException {
        if (kind(packet, from, to) != Kind.CHECKSUM) {
            return decompress(packet, from, to, 1);
        }
        int content = from + ChecksumHeader.SIZE;
        if (content > to) {
            throw new WireException(DropReason.TRUNCATED, "the packet ends inside its checksum");
        }
        if ((int) RawReader.unsigned(packet, from + 1, 4) != checksum(packet, content, to)) {
            throw new WireException(DropReason.CHECKSUM, "the checksum does not match");
        }
        return decompress(packet, content, to, 1);
    }

    @SuppressWarnings("ReferenceEquality")
    private Message decompress(byte[] packet, int from, int to, int depth) throws WireException {
        // Expanded bytes go straight to the inner layers, which refuse compression. memberlist never compresses twice.
        if (kind(packet, from, to) != Kind.COMPRESS || packet == expanded) {
            return readParts(packet, from, to, depth);
        }
        int length = expand(packet, from + 1, to);
        return readParts(expanded, 0, length, depth);
    }

    private int expand(byte[] packet, int from, int to) throws WireException {
        int compressed = decompressor.begin(packet, from, to);
        int total = 0;
        int length;
        do {
            if (total == expanded.length) {
                // One byte more than the limit is enough to notice an excess.
                expanded = Arrays.copyOf(expanded, Math.min(2 * total, Limits.PACKET_EXPANDED_BYTES + 1));
            }
            // Expand in pieces, so that a part that turns out broken is still charged for all but its last piece.
            length = decompressor.read(expanded, total, Math.min(expanded.length, total + PIECE_BYTES));
            total += length;
            expandable -= length;
            if (expandable < 0) {
                throw new WireException(
                        DropReason.BOMB,
                        compressed + " compressed bytes make the packet expand to more than "
                                + Limits.PACKET_EXPANDED_BYTES);
            }
        } while (length > 0);
        return total;
    }

    /**
     * Drops a query about keys unless it came encrypted and will be gossiped on encrypted. While a cluster is being
     * encrypted, this member would otherwise vouch for a stranger's query, or repeat a key in plain text.
     */
    private Message guardKeys(Message message) throws WireException {
        if (config.keyring() != null && !(authenticated && config.verifyOutgoing()) && KeyMessages.isQuery(message)) {
            throw new WireException(DropReason.NOT_ENCRYPTED, "a query about keys may not travel in plain text");
        }
        return message;
    }

    private Message readParts(byte[] packet, int from, int to, int depth) throws WireException {
        if (kind(packet, from, to) != Kind.COMPOUND || depth > Limits.COMPOUND_DEPTH) {
            return guardKeys(messages.read(packet, from, to, config.serf()));
        }
        int count = to - from < 2 ? 0 : packet[from + 1] & 0xFF;
        int start = from + 2 + 2 * count;
        if (start > to) {
            throw new WireException(DropReason.TRUNCATED, "the packet ends inside the lengths of a compound");
        }
        List<Message> parts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            if (partsLeft == 0) {
                drops.count(DropReason.TOO_LONG);
                break;
            }
            partsLeft--;
            int end = start + (int) RawReader.unsigned(packet, from + 2 + 2 * i, 2);
            if (end > to) {
                drops.count(DropReason.COMPOUND_CUT);
                break;
            }
            try {
                parts.add(decompress(packet, start, end, depth + 1));
            } catch (WireException e) {
                // One bad part is no reason to lose its siblings, which may come from other senders.
                drops.count(e.reason());
            }
            start = end;
        }
        return new Message.Compound(parts);
    }

    private static int kind(byte[] packet, int from, int to) throws WireException {
        refuseEmpty(from, to);
        return packet[from] & 0xFF;
    }

    private static void refuseEmpty(int from, int to) throws WireException {
        if (from >= to) {
            throw new WireException(DropReason.EMPTY, "no message kind: there are no bytes");
        }
    }

    /**
     * Guesses whether a packet is encrypted. Its first byte, the encryption version 0 or 1, is also the kind of a ping
     * or an indirect ping. Those continue with a map. A random nonce looks like a map about once in fourteen times, and
     * then hardly ever decodes.
     */
    private static boolean looksEncrypted(byte[] packet, int from, int to) {
        if (!Encryption.possible(packet, from, to)) {
            return false;
        }
        int head = packet[from + 1] & 0xFF;
        return head < 0x80 || (head > 0x8F && head != 0xDE && head != 0xDF);
    }

    private int checksum(byte[] source, int from, int to) {
        crc.reset();
        crc.update(source, from, to - from);
        return (int) crc.getValue();
    }
}
