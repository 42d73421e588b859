package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.MemberEvent.Kind;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node that says goodbye when it is closed, if it was told to. */
class LeaveOnCloseTest {
    private final Nodes nodes = Nodes.onOneLoop();

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void the_others_see_it_as_left_and_never_as_failed() throws Exception {
        Cluster stays = nodes.start("stays");
        Cluster goes = nodes.start(Nodes.builder("goes").leaveOnClose(Duration.ofSeconds(20)));
        Nodes.join(goes, stays);
        Nodes.awaitAlive(List.of(stays, goes), 2);
        List<MemberEvent> events = Nodes.record(stays);

        goes.close();

        goes.closed().get(20, TimeUnit.SECONDS);
        Nodes.awaitStatus(stays, "goes", Status.LEFT);
        assertFalse(Nodes.saw(events, Kind.FAILED, "goes"), events::toString);
    }

    @Test
    void it_does_not_leave_unless_told_to() throws Exception {
        Cluster stays = nodes.start("stays-2");
        Cluster goes = nodes.start("goes-2");
        Nodes.join(goes, stays);
        Nodes.awaitAlive(List.of(stays, goes), 2);

        goes.close();

        Nodes.awaitStatus(stays, "goes-2", Status.FAILED);
    }

    @Test
    void it_stops_when_its_time_is_over_whether_or_not_anybody_has_heard() throws Exception {
        Cluster stays = nodes.start("stays-3");
        Cluster goes = nodes.start(Nodes.builder("goes-3").leaveOnClose(Duration.ofNanos(1)));
        Nodes.join(goes, stays);

        goes.close();

        goes.closed().get(20, TimeUnit.SECONDS);
        assertEquals(
                "leaveOnClose is PT-1S: must be zero or more",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> Nodes.builder("never").leaveOnClose(Duration.ofSeconds(-1)))
                        .getMessage());
    }
}
