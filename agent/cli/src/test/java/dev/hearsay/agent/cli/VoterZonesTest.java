package dev.hearsay.agent.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.InsideAgent;
import dev.hearsay.agent.config.Setting;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VoterZonesTest {
    @Test
    void leasesWarnsOfAMajorityInOneZone() throws Exception {
        Map<Setting, String> settings = Map.of(Setting.VOTERS, "x,y,z", Setting.TAGS, "zone=a");
        try (InsideAgent x = InsideAgent.start("x", settings);
                InsideAgent y = InsideAgent.start("y", settings)) {
            assertFalse(x.type("leases").contains("in zone"));
            y.join(x, 2);
            assertTrue(x.type("leases").contains("Warning: 2 of 3 voters are in zone a."));
        }
    }
}
