package dev.hearsay.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;

/** Names a gossip key without revealing it. */
public final class KeyFingerprint {
    private KeyFingerprint() {}

    /** Returns the first 8 bytes of the SHA-256 of the key's Base64, in hexadecimal. */
    public static String of(GossipKey key) {
        return of(key.toBase64());
    }

    /** Returns the same for a key in Base64. */
    public static String of(String key) {
        return HexFormat.of().formatHex(Sha256.of(key.getBytes(UTF_8)), 0, 8);
    }
}
