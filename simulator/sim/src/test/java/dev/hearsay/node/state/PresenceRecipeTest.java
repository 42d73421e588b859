package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberFact;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.State;
import dev.hearsay.api.service.Service;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The recipe of docs/build/recipes.md, with 10,000 users at one member and a watcher at another. */
@Tag("slow")
@Tag("landing")
class PresenceRecipeTest implements OneSeed {
    private static final int USERS = 10_000;

    private final SimulatedClusters clusters =
            SimulatedClusters.of(2).seed(seed()).together().start();
    private List<MemberFact> online = List.of();
    private int lists;

    @BeforeEach
    void logEverybodyIn() {
        state(0).watchLiveFacts("user/", facts -> {
            online = facts;
            lists++;
        });
        logIn(0, USERS);
        awaitOnline(USERS);
    }

    @AfterEach
    void close() {
        clusters.close();
    }

    @Test
    void usersStayOnlineBeyondTheLeaseAndDropOffAtACrash() {
        clusters.await(clusters.cluster(1).services().register(Service.of("chat", 80)), ofSeconds(1));
        lists = 0;

        clusters.run(ofMinutes(70));

        assertEquals(0, lists);
        assertEquals(USERS, state(0).liveFacts("user/").size());
        assertEquals(List.of(), clusters.cluster(1).conditions().current());
        clusters.crash(1);
        awaitOnline(0);
    }

    @Test
    void busyListComesTwiceASecondAndEndsUpRight() {
        clusters.run(ofSeconds(1));
        lists = 0;

        for (int user = 0; user < 300; user++) {
            clusters.await(state(1).removeFact("user/" + user), ofSeconds(1));
            clusters.run(ofMillis(10));
        }

        awaitOnline(USERS - 300);
        assertTrue(lists <= 8, lists + " lists in 3 s");
    }

    @Test
    void restartedMemberListsOnlyTheUsersWhoHaveReturned() {
        clusters.crash(1).restart(1).seeds(Seeds.of("n0"));

        logIn(USERS / 2, USERS + 7);

        awaitOnline(USERS / 2 + 7);
        clusters.run(ofSeconds(30));
        assertEquals(online, state(1).liveFacts("user/"));
        assertEquals(USERS / 2 + 7, online.size());
    }

    @Test
    void oneUserIsFoundByKeyOrPrefix() {
        clusters.await(state(0).fact("user/😀", new byte[0]), ofSeconds(1));

        assertEquals(
                Set.of("n1"), state(0).memberValue("user/999", Codec.TEXT).all().keySet());
        assertEquals(11, state(0).liveFacts("user/999").size());
        assertEquals(1, state(0).liveFacts("user/😀".substring(0, 6)).size());
        assertEquals(List.of(), state(0).liveFacts("x".repeat(100_000)));
    }

    private State state(int node) {
        return clusters.cluster(node).state();
    }

    private void logIn(int first, int end) {
        CompletableFuture<?>[] logins = IntStream.range(first, end)
                .mapToObj(user -> state(1).fact("user/" + user, new byte[0]))
                .toArray(CompletableFuture<?>[]::new);
        clusters.await(CompletableFuture.allOf(logins), ofSeconds(10));
    }

    private void awaitOnline(int users) {
        clusters.await(() -> online.size() == users, ofSeconds(30));
    }
}
