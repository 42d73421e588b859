package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import java.io.IOException;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Named seeds in a JVM that says it runs on macOS. The JDK's own hosts file stands in for the system's resolver. */
@Tag("slow")
@Tag("landing")
class SeedOnMacTest {
    static final class Program {
        private Program() {}

        public static void main(String[] args) throws IOException {
            System.setProperty("jdk.net.hosts.file", args[0]);
            // The JDK must choose the real system's socket options first.
            DatagramChannel.open().close();
            System.setProperty("os.name", "Mac OS X");
            try (Cluster first = start("first");
                    Cluster second = start("second")) {
                String seed = "shop-gossip.test:" + first.self().address().getPort();
                System.out.println("contacted " + second.join(seed).join().contacted());
                System.out.println(second.join("unknown.test").join().seeds());
            }
        }

        private static Cluster start(String name) {
            return Hearsay.builder()
                    .name(name)
                    .encrypt("none")
                    .bind("127.0.0.1", 0)
                    .start();
        }
    }

    @Test
    void theSystemResolvesANameWithoutNettysWarning(@TempDir Path folder) throws Exception {
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 shop-gossip.test\n");

        String said = Child.run("true", Program.class, hosts.toString());

        assertTrue(said.contains("contacted 1"), said);
        assertTrue(said.contains("cannot resolve 'unknown.test': unknown host"), said);
        assertFalse(said.contains("incorrect DNS resolutions"), said);
    }
}
