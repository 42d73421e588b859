package dev.hearsay.bench.deploy;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
class DeploymentTest {
    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void aDeployOf64MembersLosesNothingFailsNoCallAndHidesNoMember() {
        try (Deployment deployment = new Deployment(64, 1, true, progress -> {})) {
            deployment.coldStart();
            Map<String, Ledger.Timing> timings = deployment.update().timings();

            assertEquals(Map.of(), deployment.audit());
            assertEquals(64, timings.get("shutdown").count());
            for (String kind : List.of(Ledger.ARRIVAL, "confirmedByAll", "key request", "service call", "publish")) {
                assertTrue(timings.get(kind).longest().compareTo(ofSeconds(2)) <= 0, kind + " is late: " + timings);
            }
        }
    }
}
