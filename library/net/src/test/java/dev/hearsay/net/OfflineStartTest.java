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
    void memberWithOnlyLoopbackIsToldToDropItsSeeds() throws Exception {
        String said = start("true");
        assertTrue(said.contains("ready: false, DNS fails: false") && said.contains("On a laptop, set no seeds"), said);
    }

    @Test
    void memberWithANetworkWaitsForDns() throws Exception {
        String said = start("ip link add v0 type veth peer name v1 && ip addr add 192.0.2.1/24 dev v0"
                + " && ip link set v0 up && ip link set v1 up");
        assertTrue(said.contains("ready: false, DNS fails: true"), said);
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
                        "the member says why it waits",
                        Duration.ofSeconds(50),
                        () -> member.conditions().current().toString().contains("it is not ready, because"));
                boolean blamesDns = member.conditions().current().toString().contains("the DNS lookup of a seed fails");
                System.out.println(member.conditions().current());
                System.out.println("ready: " + member.ready().isDone() + ", DNS fails: " + blamesDns);
            }
        }
    }
}
