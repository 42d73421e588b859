package dev.hearsay.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A peer is heard at 100 s and fails. A second later, another of its heartbeats arrives. */
class PeerTest {
    private static final long SECOND = 1_000_000_000;
    private static final long HEARD = 100 * SECOND;
    private static final long SESSION = 7;

    private final LocalCaches caches = new LocalCaches();
    private final Peer peer = new Peer(new Group(null, "group", 2 * SECOND, 60 * SECOND, () -> 0), 0, true);

    PeerTest() {
        peer.receive(heartbeat(SESSION, HEARD, false), null, true, HEARD, caches);
    }

    private static Heartbeat heartbeat(long session, long sentNanos, boolean retired) {
        return new Heartbeat(session, sentNanos, retired, 0, 0, Map.of(), List.of(), List.of());
    }

    private void receive(Heartbeat heartbeat) {
        peer.receive(heartbeat, null, false, HEARD + SECOND, caches);
    }

    @Test
    void an_older_heartbeat_is_ignored() {
        receive(heartbeat(SESSION, SECOND, false));
        assertEquals(HEARD, peer.confirmedNanos());
    }

    @Test
    void the_end_of_its_session_ends_the_wait() {
        receive(heartbeat(SESSION, HEARD + 1, true));
        assertFalse(peer.awaited());
    }

    @Test
    void the_end_of_another_session_does_not() {
        receive(heartbeat(SESSION + 1, SECOND, true));
        assertTrue(peer.awaited());
    }
}
