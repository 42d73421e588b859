package dev.hearsay.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.cache.Heartbeat.Sender;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer is heard at 100 s. Further heartbeats and changes of the member list then arrive in various orders. */
class PeerTest implements OneSeed {
    private static final long SECOND = 1_000_000_000;
    private static final long HEARD = 100 * SECOND;
    private static final long SESSION = 7;

    private final Group group = new Group(null, "group", 2 * SECOND, 60 * SECOND, false, () -> 0);
    private final LocalCaches caches = new LocalCaches(group);
    private final Entries<Integer, String> rows = new Entries<>(1, Caffeine.newBuilder());
    private final SimulatedClusters sim = SimulatedClusters.of(1).seed(seed()).start();
    private final ClusterMember first = sim.cluster(0).self();
    private final ClusterMember second = sim.crash(0).restart(0).self();
    private final ClusterMember third = sim.crash(0).restart(0).self();
    private final Peer peer = new Peer(group, "n0", first, caches, 0);

    PeerTest() {
        peer.receive(heartbeat(SESSION, HEARD, false), first, HEARD);
        peer.review(first, true, HEARD);
        caches.add(rows);
        rows.offer(1, new Entries.Entry<>(rows.lease(1, 1), null));
    }

    private Heartbeat heartbeat(long session, long sentNanos, boolean retired) {
        return heartbeat(session, sentNanos, retired, new Sender(first.processId(), false));
    }

    private static Heartbeat heartbeat(long session, long sentNanos, boolean retired, Sender sender) {
        return new Heartbeat(
                session, sentNanos, retired, 0, 0, Map.of(), List.of(), List.of(), Mode.NO_COLLECTORS, sender, 0, 0);
    }

    private static ClusterMember left(ClusterMember member) {
        return new ClusterMember(
                member.name(),
                member.address(),
                member.tags(),
                member.meta(),
                ClusterMember.Status.LEFT,
                member.incarnation(),
                member.versions(),
                member.capabilities(),
                false,
                false);
    }

    private void receive(Heartbeat heartbeat) {
        peer.receive(heartbeat, null, HEARD + SECOND);
    }

    private void retire() {
        receive(heartbeat(SESSION, HEARD + 1, true));
    }

    private void list(ClusterMember member, int seconds) {
        peer.review(member, true, HEARD + seconds * SECOND);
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
        retire();
        list(left(first), 1);
        list(left(first), 3);
        assertNotNull(rows.find(1));
        list(left(second), 4);
        list(left(second), 6);
        assertNull(rows.find(1), "an entry outlives a process that was never heard");
    }

    @ParameterizedTest
    @CsvSource({"true,0", "false,1"})
    void leaveWaitsForLastHeartbeatUntilTheBound(boolean arrives, int clears) {
        list(left(first), 1);
        assertEquals(SECOND, peer.inTransitNanos(HEARD + SECOND));
        if (arrives) {
            retire();
        }
        list(left(first), 2);
        assertEquals(clears, caches.clears(ClearCause.LEAVE));
    }

    @Test
    void heartbeatThatOvertakesItsRestartClearsNothing() {
        retire();
        receive(heartbeat(SESSION + 1, 0, false, new Sender(second.processId(), false)));
        list(left(first), 1);
        list(second, 2);
        peer.onEvent(first);
        assertNotNull(rows.find(1));
        assertTrue(peer.awaited());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void unheardProcessBetweenTwoOthersCostsAClear(boolean onlyAsEvent) {
        retire();
        list(onlyAsEvent ? first : second, 1);
        receive(heartbeat(SESSION + 1, 0, false, new Sender(third.processId(), false)));
        list(third, 1);
        if (onlyAsEvent) {
            peer.onEvent(second);
        }
        assertEquals(1, caches.clears(ClearCause.RESTART));
    }

    @Test
    void unheardFirstSessionOfAProcessCostsAClear() {
        retire();
        receive(heartbeat(SESSION + 2, 0, false, new Sender(second.processId(), true)));
        assertNull(rows.find(1));
    }

    @Test
    void restartWithoutAProcessIdCostsAClear() {
        byte[] current = heartbeat(SESSION + 1, 0, false).encode();
        Arrays.fill(current, current.length - 21, current.length - 17, (byte) 0);
        Heartbeat anonymous = Heartbeat.decode(current);
        assertEquals(Sender.UNKNOWN, anonymous.sender());
        retire();
        receive(anonymous);
        assertNull(rows.find(1));
    }
}
