package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts a member in a network namespace whose name server does not run. */
@Tag("slow")
class OfflineStartTest {
    @TempDir
    private Path folder;

    @Test
    void memberWithOnlyLoopbackStarts() throws Exception {
        String said = start("true");
        assertTrue(said.contains("ready: true"), said);
    }

    @Test
    void memberWithANetworkWaitsForDns() throws Exception {
        String said = start("ip link add v0 type veth peer name v1 && ip addr add 192.0.2.1/24 dev v0"
                + " && ip link set v0 up && ip link set v1 up");
        assertTrue(said.contains("ready: false"), said);
    }

    private String start(String network) throws Exception {
        Path conf = Files.writeString(folder.resolve("resolv.conf"), "nameserver 127.0.0.1\n");
        return Child.runInOwnNetwork(
                "ip link set lo up && mount --bind '" + conf + "' /etc/resolv.conf && " + network, Member.class);
    }

    static final class Member {
        private Member() {}

        public static void main(String[] arguments) {
            try (Cluster member =
                    Nodes.builder("a").encrypt("none").seeds("shop.test").start()) {
                Await.until(
                        "the member is ready, or blames DNS",
                        Duration.ofSeconds(50),
                        () -> member.ready().isDone()
                                || member.conditions()
                                        .current()
                                        .toString()
                                        .contains("the DNS look-up of a seed fails"));
                System.out.println("ready: " + member.ready().isDone());
            }
        }
    }
}
