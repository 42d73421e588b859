package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.MemberEvent.Kind;
import dev.hearsay.core.Config;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node that says, before it is closed, that it will be back. */
class AnnouncedRestartTest {
    private final Nodes nodes = new Nodes();

    @AfterEach
    void stop() {
        nodes.close();
    }

    /** One that takes nobody for failed because the machine is busy. */
    private static Hearsay.Builder patient(String name) {
        return Nodes.builder(name).config(Config.lan());
    }

    @Test
    void the_next_one_of_its_name_takes_its_place_at_once_at_another_port() throws Exception {
        Cluster stays = nodes.start(patient("stays"));
        Cluster old = nodes.start(patient("restarts"));
        Nodes.join(old, stays);
        Nodes.awaitAlive(List.of(stays, old), 2);
        List<MemberEvent> events = Nodes.record(stays);

        old.announceRestart(Duration.ofHours(1)).get(20, TimeUnit.SECONDS);
        old.close();
        Nodes.awaitStatus(stays, "restarts", Status.LEAVING);
        Cluster next = nodes.start(patient("restarts"));
        Nodes.join(next, stays);

        Nodes.awaitAlive(List.of(stays, next), 2);
        assertEquals(
                next.self().address(), stays.member("restarts").orElseThrow().address());
        assertFalse(Nodes.saw(events, Kind.FAILED, "restarts"), events::toString);
        assertFalse(Nodes.saw(events, Kind.NAME_CONFLICT, "restarts"), events::toString);
    }

    @Test
    void what_nobody_could_understand_is_refused() throws Exception {
        Cluster member = nodes.start(Nodes.builder("member"));
        assertEquals(
                "within is PT1H0.001S: must be more than zero, and at most PT1H",
                assertThrows(IllegalArgumentException.class, () -> member.announceRestart(Duration.ofMillis(3_600_001)))
                        .getMessage());
    }
}
