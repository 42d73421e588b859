package dev.hearsay.gossipsub.wire;

import dev.hearsay.core.Bytes;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** The keys of recent authors. Decoding an Ed25519 key costs a tenth of a verification. Not thread-safe. */
public final class KeyCache {
    /** Beyond this, the key that has been unused for longest is forgotten. */
    static final int MAX_KEYS = 256;

    private final Map<Bytes, PublicKey> keys = new LinkedHashMap<>(16, 0.75f, true);

    /** Returns what {@link PublicKey#decode} returns. */
    PublicKey decode(Bytes encoded) throws IOException {
        PublicKey key = keys.get(encoded);
        if (key == null) {
            key = PublicKey.decode(encoded);
            keys.put(encoded, key);
            if (keys.size() > MAX_KEYS) {
                keys.remove(keys.keySet().iterator().next());
            }
        }
        return key;
    }
}
