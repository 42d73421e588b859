package dev.hearsay.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.sim.cluster.SimulatedClusters;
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
        return new Heartbeat(session, sentNanos, retired, 0, 0, Map.of(), List.of(), List.of(), Mode.LEGACY);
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

    @Test
    void a_leave_clears_the_caches_only_if_that_process_was_never_heard() {
        SimulatedClusters sim = SimulatedClusters.of(1).start();
        ClusterMember heard = sim.cluster(0).self();
        ClusterMember unheard = sim.crash(0).restart(0).self();
        Entries<Integer, String> rows = new Entries<>(1, Caffeine.newBuilder());
        caches.add(rows);
        rows.offer(1, new Entries.Entry<>(rows.lease(1, 1)));
        peer.receive(heartbeat(SESSION, HEARD + 1, true), heard, true, HEARD + 1, caches);

        peer.onLeft(heard, caches);
        assertNotNull(rows.find(1));

        peer.onLeft(unheard, caches);
        assertNull(rows.find(1), "an entry outlives a process that was never heard");
    }
}
