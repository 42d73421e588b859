package dev.hearsay.gossipsub;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.EntryId;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The name of a peer: its public key, or the SHA-256 hash of a long key. Only the holder of the private key can use it.
 * Immutable, and ordered by its bytes.
 */
public final class PeerId implements Comparable<PeerId> {
    /** An encoded key of up to this many bytes is its own id. */
    private static final int MAX_INLINE_BYTES = 42;

    private static final int MAX_TEXT_LENGTH = 128;
    private static final String BASE32 = "abcdefghijklmnopqrstuvwxyz234567";
    private static final String BASE36 = "0123456789abcdefghijklmnopqrstuvwxyz";
    private static final String BASE58 = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";

    private final Bytes multihash;

    private PeerId(Bytes multihash) {
        this.multihash = multihash;
    }

    /**
     * Reads an id in base58 ({@code 12D3KooW...}, {@code Qm...}) or as a CID ({@code bafz...}, {@code k51...}).
     *
     * @throws IllegalArgumentException if the text is neither
     */
    public static PeerId parse(String text) {
        String id = requireNonNull(text, "text is null").trim();
        try {
            if (id.isEmpty() || id.length() > MAX_TEXT_LENGTH) {
                throw new IllegalArgumentException("it has " + id.length() + " characters");
            }
            boolean base58 = id.startsWith("1") || id.startsWith("Qm");
            return fromBytes(Bytes.adopt(base58 ? decode(id, BASE58) : multihashOfCid(id)));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "\"" + id + "\" is not a peer id: " + e.getMessage()
                            + ". Copy the whole id, which usually begins with 12D3KooW and has 52 characters",
                    e);
        }
    }

    /**
     * Reads the binary form, a multihash.
     *
     * @throws IllegalArgumentException if it is neither an inlined key nor a SHA-256 hash
     */
    public static PeerId fromBytes(Bytes multihash) {
        int length = multihash.length() - 2;
        boolean inline = length > 0 && length <= MAX_INLINE_BYTES && multihash.at(0) == 0;
        boolean hashed = length == 32 && multihash.at(0) == 0x12;
        if (!(inline || hashed) || multihash.at(1) != length) {
            throw new IllegalArgumentException("it is too short or too long for the key or hash that it should hold");
        }
        return new PeerId(multihash);
    }

    /** Returns the binary form, a multihash. */
    public Bytes bytes() {
        return multihash;
    }

    @Override
    public int compareTo(PeerId other) {
        return EntryId.compare(multihash, other.multihash);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof PeerId that && multihash.equals(that.multihash));
    }

    @Override
    public int hashCode() {
        return multihash.hashCode();
    }

    /** Returns the id in base58, as other implementations print it. */
    @Override
    public String toString() {
        byte[] digits = convert(multihash.toArray(), 256, 58);
        StringBuilder text = new StringBuilder(digits.length);
        for (byte digit : digits) {
            text.append(BASE58.charAt(digit));
        }
        return text.toString();
    }

    private static byte[] multihashOfCid(String text) {
        StringBuilder lower = new StringBuilder();
        for (int i = 1; i < text.length(); i++) {
            lower.append(Character.toLowerCase(text.charAt(i)));
        }
        byte[] cid = switch (text.charAt(0)) {
            case 'b', 'B' -> decodeBase32(lower.toString());
            case 'k', 'K' -> decode(lower.toString(), BASE36);
            case 'z' -> decode(text.substring(1), BASE58);
            default -> throw new IllegalArgumentException("no id begins with '" + text.charAt(0) + "'");
        };
        if (cid.length < 2 || cid[0] != 1 || cid[1] != 0x72) {
            throw new IllegalArgumentException("it is not the CID of a libp2p key");
        }
        return Arrays.copyOfRange(cid, 2, cid.length);
    }

    private static byte[] decode(String text, String alphabet) {
        return convert(digits(text, alphabet), alphabet.length(), 256);
    }

    private static byte[] decodeBase32(String text) {
        byte[] bytes = new byte[text.length() * 5 / 8];
        int length = 0;
        int bits = 0;
        int count = 0;
        for (byte digit : digits(text, BASE32)) {
            bits = bits << 5 | digit;
            count += 5;
            if (count >= 8) {
                count -= 8;
                bytes[length++] = (byte) (bits >> count);
            }
        }
        return bytes;
    }

    private static byte[] digits(String text, String alphabet) {
        byte[] digits = new byte[text.length()];
        for (int i = 0; i < digits.length; i++) {
            digits[i] = (byte) alphabet.indexOf(text.charAt(i));
            if (digits[i] < 0) {
                throw new IllegalArgumentException("it contains '" + text.charAt(i) + "'");
            }
        }
        return digits;
    }

    /** Converts a big-endian number from one base to another. Each leading zero stays one. */
    private static byte[] convert(byte[] digits, int from, int to) {
        byte[] result = new byte[digits.length * 2];
        int start = result.length;
        for (byte digit : digits) {
            int carry = digit & 0xFF;
            for (int i = result.length - 1; i >= start || carry != 0; i--) {
                carry += (result[i] & 0xFF) * from;
                result[i] = (byte) (carry % to);
                carry /= to;
                start = Math.min(start, i);
            }
        }
        for (int i = 0; i < digits.length && digits[i] == 0; i++) {
            start--;
        }
        return Arrays.copyOfRange(result, start, result.length);
    }
}
