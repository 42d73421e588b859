package dev.hearsay.agent.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.node.text.HostPort;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The story goes on only with the answer that it is about to print. */
class DemoAgentTest {
    private final DemoAgent agent =
            new DemoAgent("n1", new HostPort("127.0.0.1", 7946), Path.of("n1.log"), new DemoView());

    @Test
    void asksAgainAfterARefusalAndAfterAnOldAnswer() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        DemoAgent.Question<String> question = any -> switch (asked.incrementAndGet()) {
            case 1 -> throw new RpcException("try again");
            case 2 -> "off";
            default -> "on";
        };
        agent.awaitAnswer("dark-mode", question, "on", 60_000);
        assertEquals(3, asked.get());
    }

    @Test
    void failsWithTheLastAnswer() {
        DemoFailure failure =
                assertThrows(DemoFailure.class, () -> agent.awaitAnswer("dark-mode", any -> "off", "on", 0));
        assertEquals("waited 0 s for n1 to have 'on' for dark-mode, but it answers 'off'", failure.getMessage());
    }
}
