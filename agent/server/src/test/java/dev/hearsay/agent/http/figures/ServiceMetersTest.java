package dev.hearsay.agent.http.figures;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.internal.MicrometerSink;
import dev.hearsay.api.internal.ServiceMeters;
import dev.hearsay.api.service.Service;
import dev.hearsay.sim.cluster.SimulatedClusters;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceMetersTest {
    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void aServiceWithOnlyLastKnownInstancesIsDown(int size) {
        try (SimulatedClusters pool =
                SimulatedClusters.of(size).seed(1).together().start()) {
            SimpleMeterRegistry meters = new SimpleMeterRegistry();
            ServiceMeters.register(new MicrometerSink(meters), pool.cluster(0));
            pool.await(pool.cluster(1).services().register(Service.of("web", 80)), ofSeconds(1));
            pool.run(ofSeconds(5));
            assertEquals(0, meters.get("hearsay.services.down").gauge().value());

            pool.powerOff(1).powerOff(2).run(ofMinutes(1));
            assertEquals(1, pool.cluster(0).services().instances("web").size());
            assertEquals(1, meters.get("hearsay.services.down").gauge().value());
        }
    }
}
