package dev.hearsay.node.runtime;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.membership.Member;
import dev.hearsay.wire.Tags;
import dev.hearsay.wire.Trailer;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** A member's decoded metadata. It is most of a member's memory, so members with equal metadata share it. Immutable. */
record DecodedMeta(Bytes meta, Map<String, String> tags, Trailer trailer, boolean draining) {
    private static final DecodedMeta NOTHING =
            new DecodedMeta(Bytes.EMPTY, Collections.emptyMap(), new Trailer(Collections.emptySet(), 0), false);

    /** One value for each hash slot. A collision only costs another decoding. */
    private static final AtomicReferenceArray<DecodedMeta> RECENT = new AtomicReferenceArray<>(509);

    /** Decodes a member's metadata. A member on bare memberlist has no tags, whatever its metadata looks like. */
    static DecodedMeta of(Member member) {
        if (member.versions().delegateMax() == 0) {
            return NOTHING;
        }
        Bytes meta = Trailer.withoutProcess(member.meta());
        int slot = Math.floorMod(meta.hashCode(), RECENT.length());
        DecodedMeta decoded = RECENT.get(slot);
        if (decoded == null || !decoded.meta.equals(meta)) {
            decoded = new DecodedMeta(
                    meta, Tags.decode(meta), Trailer.decode(meta), (Trailer.shutdown(meta) & Trailer.DRAINING) != 0);
            RECENT.set(slot, decoded);
        }
        return decoded;
    }
}
