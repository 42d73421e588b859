package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.MemberEvent.Kind;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import dev.hearsay.wire.WireConfig;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two processes with one name: over sockets. */
@Tag("slow")
class NameVotesTest {
    private final Nodes nodes = Nodes.onOneLoop();

    @AfterEach
    void close() {
        nodes.close();
    }

    private static final GossipKey KEY = GossipKey.of(new byte[16]);

    private Cluster start(String name, long incarnation) {
        return nodes.start(Nodes.builder(name)
                .incarnation(incarnation)
                .wire(WireConfig.PLAIN.toBuilder().keyring(Keyring.of(KEY)).build())
                .config(Nodes.FAST.toBuilder()
                        .gossipInterval(Duration.ofMillis(200))
                        .build()));
    }

    /** Each has joined a seed that had not heard of the other. */
    @ParameterizedTest
    @ValueSource(longs = {50, 200})
    void ofTwoReadyProcessesTheOneThatFewerMembersListShutsDown(long losersIncarnation) throws Exception {
        List<Cluster> others = List.of(start("n0", 100), start("n2", 100), start("n3", 100));
        Cluster winner = start("n1", 100);
        Cluster loser = start("n1", losersIncarnation);
        Nodes.join(others.get(1), others.get(0));
        Nodes.join(winner, others.get(0));
        Nodes.join(loser, others.get(2));
        Nodes.awaitAlive(others.subList(0, 2), 3);
        for (Cluster each : List.of(winner, loser, others.get(2))) {
            each.ready().get(20, TimeUnit.SECONDS);
        }

        Nodes.join(others.get(2), others.get(0));
        loser.closed().get(90, TimeUnit.SECONDS);
        Await.until(
                "all list the winner",
                () -> others.stream()
                        .allMatch(each -> each.member("n1")
                                .filter(listed -> listed.status().live()
                                        && listed.address().equals(winner.self().address()))
                                .isPresent()));
        assertFalse(winner.closed().isDone());
    }

    @Test
    void a_node_whose_name_has_passed_on_learns_it_from_the_others_and_its_successor_keeps_it() throws Exception {
        List<Cluster> others = List.of(start("n0", 100), start("n2", 100), start("n3", 100));
        Cluster successor = start("n1", 100);
        Nodes.join(others.get(1), others.get(0));
        Nodes.join(others.get(2), others.get(0));
        Nodes.join(successor, others.get(0));
        Nodes.awaitAlive(others, 4);
        List<MemberEvent> ofSuccessor = Nodes.record(successor);

        Cluster former = start("n1", 1);
        List<MemberEvent> ofFormer = Nodes.record(former);
        former.join(Nodes.address(others.get(0))).get(20, TimeUnit.SECONDS);
        Await.until(() -> "n1 lost, of " + ofFormer, () -> Nodes.saw(ofFormer, Kind.NAME_LOST, "n1"));
        MemberEvent lost = ofFormer.stream()
                .filter(event -> event.kind() == Kind.NAME_LOST)
                .findFirst()
                .orElseThrow();
        assertEquals(Nodes.address(successor), lost.by());
        assertFalse(Nodes.saw(ofSuccessor, Kind.NAME_LOST, "n1"));
    }
}
