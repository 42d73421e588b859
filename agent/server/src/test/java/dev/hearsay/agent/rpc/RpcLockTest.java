package dev.hearsay.agent.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.net.Await;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The agent's end of {@code hearsay lock}, on a lone member whose only voter does not exist. */
@Timeout(60)
class RpcLockTest {
    private final Cluster cluster =
            Hearsay.builder().name("a").bind("127.0.0.1", 0).voters("x").start();
    private final BlockingQueue<String> states = new LinkedBlockingQueue<>();
    private final RpcSession.Sender client =
            (seq, error, body) -> states.add(String.valueOf(requireNonNull(body).get("State")));

    @AfterEach
    void stop() {
        cluster.close();
    }

    private RpcLock acquire(boolean claim) throws RpcException {
        return RpcLock.acquire(cluster, new RpcMap(Map.of("Name", "job".getBytes(UTF_8), "Claim", claim)));
    }

    @Test
    void aReleaseDoesNotWaitBehindAPoll() {
        // On a busy machine, a poll may run out before the release.
        Await.until("a release ends the poll", Duration.ofSeconds(30), () -> {
            RpcLock lock = acquire(true);
            do {
                lock.poll(1, client);
            } while (!states.take().equals("held"));
            lock.poll(2, client);
            lock.release();
            return states.remove().equals("lost");
        });
    }

    @Test
    void aPollThatRunsOutKeepsTheRequest() throws Exception {
        try (RpcLock lock = acquire(false)) {
            for (int seq = 1; seq <= 2; seq++) {
                lock.poll(seq, client);
                assertEquals("waiting", states.take());
            }
        }
    }

    @Test
    void aWaiterLearnsWhyTheVotersCannotGrant() throws Exception {
        try (RpcLock lock = acquire(false)) {
            String problem = String.valueOf(lock.problem().get("Problem"));
            assertTrue(problem.endsWith("0 can vote: x does not answer"), problem);
            lock.poll(1, client);
            assertEquals("waiting", states.take());
        }
    }
}
