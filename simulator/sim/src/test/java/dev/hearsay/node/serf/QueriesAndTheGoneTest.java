package dev.hearsay.node.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.QueryResult;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A query ends when all who are still members have answered. */
@SuppressWarnings("FutureReturnValueIgnored") // What comes of them is seen in the result.
class QueriesAndTheGoneTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Asks five members, of whom the last answers nothing; then that happens to it. */
    private static Duration queryWhile(long seed, Consumer<SimulatedClusters> happening) {
        SimulatedClusters clusters = SimulatedClusters.of(5).seed(seed).start().joinAll(MINUTE);
        for (int i = 0; i < 4; i++) {
            clusters.cluster(i).onQuery("load", query -> query.respond(new byte[] {1}));
        }
        CompletableFuture<QueryResult> asked =
                clusters.cluster(0).query(QueryRequest.named("load").withTimeout(TIMEOUT));
        clusters.run(Duration.ofSeconds(1));
        assertTrue(!asked.isDone(), "it waits for n4");

        happening.accept(clusters);

        QueryResult result = clusters.await(asked, TIMEOUT);
        assertEquals(Set.of("n0", "n1", "n2", "n3"), result.answers().keySet());
        assertEquals(Set.of(), result.silent(), "who has gone is not silent");
        return result.took();
    }

    @Seeded(10)
    void a_query_does_not_wait_for_a_member_that_leaves(long seed) {
        Duration took = queryWhile(seed, clusters -> clusters.cluster(4).leave());
        assertTrue(took.compareTo(Duration.ofSeconds(10)) < 0, took::toString);
    }

    @Seeded(10)
    void nor_for_one_that_is_killed(long seed) {
        Duration took = queryWhile(seed, clusters -> clusters.crash(4));
        assertTrue(took.compareTo(MINUTE) < 0, took::toString);
    }

    @Seeded
    void nor_for_one_that_an_operator_gives_up(long seed) {
        Duration took = queryWhile(seed, clusters -> {
            clusters.crash(4);
            Cluster first = clusters.cluster(0);
            clusters.await(
                    () -> first.member("n4").isPresent()
                            && !first.member("n4").get().status().live(),
                    MINUTE);
            clusters.await(first.forceLeave("n4", true), MINUTE);
        });
        assertTrue(took.compareTo(MINUTE) < 0, took::toString);
    }
}
