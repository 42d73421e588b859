package dev.hearsay.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.service.Service;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What the others make of a member that has left, restarted or paused, and is back. */
@SuppressWarnings("FutureReturnValueIgnored") // What the others see is the result.
class ComingBackTest {
    private static final Duration SOON = Duration.ofSeconds(10);

    private static int instances(Cluster node) {
        return node.services().instances("web").size();
    }

    @Seeded(3)
    void theNextProcessOfAMemberThatLeftIsNeverLeaving(long seed) {
        SimulatedClusters pool = SimulatedClusters.of(4).seed(seed).together().start();
        for (int node = 2; node < 4; node++) {
            pool.await(pool.cluster(node).leave(), SOON);
            pool.cluster(node).close();
        }
        List<MemberEvent> heard = new ArrayList<>();
        for (int node = 2; node < 4; node++) {
            Cluster next = pool.run(Duration.ofSeconds(1)).restart(node);
            next.listen(heard::add);
            next.seeds(Seeds.of(List.of("n0", "n1")));
            next.services().register(Service.of("web", 80));
        }
        pool.run(SOON);
        heard.forEach(event -> assertEquals("alive", event.member().status().text(), event::toString));
        pool.clusters().forEach(node -> assertEquals(2, instances(node)));
    }

    @Seeded(3)
    void theInstancesOfARestartedMemberDoNotPassAgain(long seed) {
        SimulatedClusters pool = SimulatedClusters.of(5).seed(seed).together().start();
        pool.cluster(1).services().register(Service.of("web", 80));
        pool.run(SOON).await(pool.cluster(1).announceRestart(Duration.ofMinutes(1)), SOON);
        pool.cluster(1).close();
        pool.run(SOON).restart(1).join("n2");
        for (int millis = 0; millis < 1000; millis++) {
            assertEquals(0, instances(pool.run(Duration.ofMillis(1)).cluster(0)));
        }
        pool.cluster(1).services().register(Service.of("web", 80));
        pool.await(() -> instances(pool.cluster(0)) == 1, SOON);
    }

    @Seeded(3)
    void aDampedMemberThatAnswersIsReachedAndSoonShownAgain(long seed) {
        SimulatedClusters pool = SimulatedClusters.of(5).seed(seed).together().start();
        List<String> heard = new ArrayList<>();
        pool.cluster(4).topic("t", Codec.TEXT).subscribe(message -> heard.add(message.payload()));
        pool.cluster(4).services().register(Service.of("web", 80));
        for (int pause = 0; pause < 3; pause++) {
            pool.run(Duration.ofSeconds(20)).pause(4).run(Duration.ofSeconds(7)).resume(4);
        }
        Cluster observer = pool.cluster(0);
        pool.await(() -> observer.member("n4").orElseThrow().damped(), SOON);
        pool.await(observer.request("n4", "hearsay.echo", new byte[1]), SOON);
        observer.topic("t", Codec.TEXT).publish("hello");
        pool.await(() -> heard.contains("hello"), SOON);
        assertTrue(observer.member("n4").orElseThrow().damped());
        pool.await(() -> instances(observer) == 1, Duration.ofSeconds(47));
    }
}
