package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.net.Await;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A link that takes packets more slowly than they are sent, so that the socket's buffer in the kernel fills up. */
@Execution(ExecutionMode.CONCURRENT)
class SlowLinkTest {
    /** The link's own queue is longer than any socket's buffer, so it drops nothing. */
    private static void limit(Host host, String rate) throws IOException, InterruptedException {
        host.run("tc", "qdisc", "replace", "dev", "lo", "root", "tbf", "rate", rate, "burst", "16kb", "limit", "64mb");
    }

    /** Packets that have come to a closed port, by the kernel's count. */
    private static int arrived(Host host) throws IOException, InterruptedException {
        String counted = host.run("nstat", "-asz", "UdpNoPorts");
        return Integer.parseInt(counted.split("UdpNoPorts +", 2)[1].split(" ", 2)[0]);
    }

    @Test
    void packets_wait_for_room_in_the_kernel_and_the_loop_rests_when_all_have_left() throws Exception {
        try (Network network = Network.create()) {
            Host host = network.host("a");
            limit(host, "80kbit");
            ProcessOnHost burst = host.start(PacketBurst.class);
            burst.awaitLog("packets wait: ");

            limit(host, "100mbit");
            int exitCode = burst.exitCode();

            String log = burst.log();
            assertEquals(0, exitCode, log);
            assertTrue(log.contains("packets wait: true"), log);
            assertTrue(log.contains("looks at the idle socket: 0"), log);
            // The other core may still be counting.
            Await.until("all arrive", Network.BOUND, () -> arrived(host) >= PacketBurst.PACKETS);
            assertEquals(PacketBurst.PACKETS, arrived(host));
        }
    }
}
