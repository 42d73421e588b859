package dev.hearsay.node.state;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.StateType;
import dev.hearsay.api.service.Service;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One member's clock is wrong, and it cannot reach the member whose vote would decide the pool's time. */
class UndecidedTimeTest implements OneSeed {
    @ParameterizedTest(name = "{0} hours ahead")
    @ValueSource(ints = {2, 8760, -2})
    void aMemberWithAWrongClockSeesFactsServicesAndSubscribers(int hours) {
        SimulatedClusters sim = SimulatedClusters.of(3).seed(seed()).together().start();
        List<Object> received = new ArrayList<>();
        sim.await(sim.cluster(1).state().fact("version", new byte[1]), ofSeconds(5));
        sim.await(sim.cluster(1).services().register(Service.of("orders", 80)), ofSeconds(5));
        sim.cluster(1).topic("news", Codec.TEXT).subscribe(received::add);

        Cluster wrong =
                sim.crash(0).cutLink(0, 2).setClock(0, Duration.ofHours(hours)).restart(0);
        sim.await(wrong.join("n1"), ofSeconds(5));
        sim.run(ofSeconds(20));

        assertEquals(Set.of("n1"), wrong.state().snapshot().names(StateType.FACT));
        assertEquals(1, wrong.services().instances("orders").size());
        sim.await(wrong.topic("news", Codec.TEXT).publish("hello"), ofSeconds(5));
        sim.run(ofSeconds(5));
        assertEquals(1, received.size());
    }
}
