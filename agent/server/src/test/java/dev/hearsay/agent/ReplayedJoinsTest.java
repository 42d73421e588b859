package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.MemberEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A subscription that comes after the first joins. */
class ReplayedJoinsTest {
    private final FakeCluster cluster = FakeCluster.captured();
    private final ClusterMember early = cluster.member("real2").orElseThrow();
    private final List<String> heard = new ArrayList<>();

    @Test
    void liveMembersAreReportedAsJoined() {
        cluster.add(FakeCluster.member("gone", "127.0.15.3", Status.LEFT, Map.of()));
        listen();
        assertEquals(List.of("JOINED real1", "JOINED real2"), heard);
    }

    @Test
    void aJoinThatWasOnItsWayIsReportedOnce() {
        listen();
        cluster.emit(new MemberEvent(Kind.JOINED, early, ""));
        assertEquals(List.of("JOINED real1", "JOINED real2"), heard);
    }

    @Test
    void aMemberThatComesBackJoinsAgain() {
        listen();
        cluster.emit(new MemberEvent(Kind.FAILED, early, ""));
        cluster.emit(new MemberEvent(Kind.JOINED, early, ""));
        assertEquals(List.of("JOINED real1", "JOINED real2", "FAILED real2", "JOINED real2"), heard);
    }

    private void listen() {
        ReplayedJoins.listen(
                cluster, event -> heard.add(event.kind() + " " + event.member().name()));
    }
}
