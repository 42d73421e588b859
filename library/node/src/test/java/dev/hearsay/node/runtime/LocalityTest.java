package dev.hearsay.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Tags;
import dev.hearsay.wire.Trailer;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LocalityTest {
    @Test
    void topicsIgnoreTheZoneOfAMemberWithoutAProcessId() {
        Bytes anonymous = Tags.encode(Map.of("zone", "A"), Capability.ours());
        assertEquals(Locality.UNKNOWN, Locality.announced(anonymous));
        assertEquals(new Locality("", "a"), Locality.announced(Trailer.announceProcess(anonymous, 7)));
    }
}
