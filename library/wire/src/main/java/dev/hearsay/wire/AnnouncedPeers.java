package dev.hearsay.wire;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.Peers;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads members' abilities from the {@link Trailer} in their metadata. Thread-safe. */
public final class AnnouncedPeers implements Peers {
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final int REMEMBERED = 256;

    private record Decoded(Bytes meta, Trailer trailer) {}

    /**
     * A cache by the hash of the metadata. A node asks for each packet. A race
     * only costs a second decoding.
     */
    private final @Nullable Decoded[] remembered = new Decoded[REMEMBERED];

    @Override
    public boolean can(Member member, Ability ability) {
        Set<Capability> announced = decode(member.meta()).trailer.capabilities();
        return switch (ability) {
            case GUARDS -> announced.contains(Capability.GUARDS);
            case DIFFERENCES -> announced.contains(Capability.DIFFERENCES);
            case STATE -> announced.contains(Capability.STATE);
            case HEARTBEATS -> announced.contains(Capability.HEARTBEATS);
            case COMPACT_ACKS -> announced.contains(Capability.COMPACT_ACKS);
            case WAVES -> announced.contains(Capability.WAVES);
            case BUSY_NOTICES -> announced.contains(Capability.BUSY_NOTICES);
            case DATAGRAMS -> !Trailer.acceptsTcp(member.meta());
        };
    }

    @Override
    public long restartNanos(Bytes meta) {
        return decode(meta).trailer.restartSeconds() * NANOS_PER_SECOND;
    }

    @Override
    public String datacenter(Bytes meta) {
        return Trailer.datacenter(meta);
    }

    @Override
    public int process(Bytes meta) {
        return Trailer.process(meta);
    }

    private Decoded decode(Bytes meta) {
        int place = meta.hashCode() & (REMEMBERED - 1);
        Decoded decoded = remembered[place];
        if (decoded == null || !decoded.meta.equals(meta)) {
            decoded = new Decoded(meta, Trailer.decode(meta));
            remembered[place] = decoded;
        }
        return decoded;
    }
}
