package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.net.Await;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A real {@code serf agent} that is killed and started again and again, as seen by ours. */
@Timeout(180)
class SerfRestartTest {
    private static final Duration BOUND = Duration.ofSeconds(40);
    private static final String OURS = "127.91.41.1";
    private static final String SECOND = "127.91.41.2";
    private static final String THEIRS = "127.91.41.3";

    /** Not -join: with this profile a stream has a second, and Serf's agent ends if the first attempt fails. */
    private static final String JOIN = "-retry-join=" + OURS;

    private static final String RETRY = "-retry-interval=1s";

    /** It takes two accusers before anything is held against a member. */
    @Test
    @NeedsSerf
    void aSerfAgentThatIsKilledAndStartedThreeTimesIsAliveEachTimeAtOnce() throws Exception {
        try (AgentProcess ours = AgentProcess.startHearsay("ours", OURS, "-profile=local");
                AgentProcess second = AgentProcess.startHearsay("second", SECOND, "-profile=local", JOIN, RETRY)) {
            for (int start = 0; start < 4; start++) {
                try (AgentProcess theirs = AgentProcess.startSerf("theirs", THEIRS, "-profile=local", JOIN, RETRY)) {
                    for (AgentProcess each : new AgentProcess[] {ours, second}) {
                        Await.until(
                                "seen alive", BOUND, () -> each.view("theirs").startsWith("alive"));
                    }
                    theirs.kill();
                }
                for (AgentProcess each : new AgentProcess[] {ours, second}) {
                    Await.until("seen failed", BOUND, () -> each.view("theirs").startsWith("failed"));
                }
            }
            assertFalse(ours.log().contains("EventMemberDamp"), ours.log());
        }
    }

    /** Serf's agent does not understand that ours will be back, and calls it failed: the others know better. */
    @Test
    @NeedsSerf
    void whatASerfAgentSaysOfOneOfOursThatRestartsIsNotBelieved() throws Exception {
        try (AgentProcess ours = AgentProcess.startHearsay("ours", OURS, "-profile=local");
                AgentProcess theirs = AgentProcess.startSerf("theirs", THEIRS, "-profile=local", JOIN, RETRY)) {
            try (AgentProcess second = AgentProcess.startHearsay("second", SECOND, "-profile=local", JOIN, RETRY)) {
                Await.until("seen alive", BOUND, () -> theirs.view("second").startsWith("alive"));
                Await.until(
                        "it knows whom to tell",
                        BOUND,
                        () -> second.view("ours").startsWith("alive"));
                second.signal("TERM");
                assertEquals(1, second.exitCode(), second.log());
            }
            Await.until("seen failed", BOUND, () -> theirs.view("second").startsWith("failed"));
            assertEquals("leaving {}", ours.view("second"));
            try (AgentProcess second = AgentProcess.startHearsay("second", SECOND, "-profile=local", JOIN, RETRY)) {
                for (AgentProcess each : new AgentProcess[] {ours, theirs, second}) {
                    Await.until("seen alive", BOUND, () -> each.view("second").startsWith("alive"));
                }
                assertFalse(ours.log().contains("EventMemberFailed"), ours.log());
            }
        }
    }
}
