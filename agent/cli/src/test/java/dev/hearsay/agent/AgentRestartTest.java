package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.rpc.RpcMember;
import dev.hearsay.net.Await;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Real agents that are ended with TERM, as systemd does it, and started again. */
@EnabledOnOs(OS.LINUX)
@Timeout(180)
@Tag("slow")
class AgentRestartTest {
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final String FIRST = "127.91.60.1";
    private static final String SECOND = "127.91.60.2";
    private static final String RESTARTED = "127.91.60.3";

    @Test
    void whoIsBackInTimeHasNotFailedAndWhoIsNotHas() throws Exception {
        try (AgentProcess first = AgentProcess.startHearsay("first", FIRST);
                AgentProcess second = AgentProcess.startHearsay("second", SECOND, "-join=" + FIRST)) {
            try (AgentProcess old = start(first, second)) {
                terminate(old);
            }
            assertStopped(first);
            assertStopped(second);
            try (AgentProcess back = start(first, second, "-restart-time=1s")) {
                assertFalse(first.log().contains("EventMemberFailed"), first.log());
                assertFalse(second.log().contains("EventMemberFailed"), second.log());
                terminate(back);
            }
            for (AgentProcess each : new AgentProcess[] {first, second}) {
                Await.until("it has failed", BOUND, () -> each.view("restarted").equals("failed {}"));
            }
        }
    }

    /** Starts it, and waits until the others see it. */
    private static AgentProcess start(AgentProcess first, AgentProcess second, String... more) throws Exception {
        String[] flags = new String[more.length + 1];
        flags[0] = "-join=" + FIRST;
        System.arraycopy(more, 0, flags, 1, more.length);
        AgentProcess agent = AgentProcess.startHearsay("restarted", RESTARTED, flags);
        for (AgentProcess each : new AgentProcess[] {first, second}) {
            Await.until("it is alive", BOUND, () -> each.view("restarted").equals("alive {}"));
        }
        return agent;
    }

    private static void terminate(AgentProcess agent) throws Exception {
        agent.signal("TERM");
        assertEquals(1, agent.exitCode(), agent.log());
    }

    private static void assertStopped(AgentProcess agent) throws Exception {
        Await.until(
                "the news has arrived", BOUND, () -> !agent.view("restarted").startsWith("alive"));
        RpcMember seen = agent.members().stream()
                .filter(member -> member.name().equals("restarted"))
                .findFirst()
                .orElseThrow();
        assertEquals("leaving", seen.status());
        assertTrue(seen.restarting());
    }
}
