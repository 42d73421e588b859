package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.GracefulLeave.WhenLate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The manual's recipe for a framework that finishes its open requests in a shutdown hook, as Quarkus does. */
@Tag("slow")
@Timeout(120)
@EnabledOnOs(OS.LINUX)
class FrameworkShutdownTest {
    @Test
    void requestThatIsOpenAtTheExitWritesAndTheWriteIsHandedOff() throws Exception {
        String output = Child.run("true", Framework.class, "false");

        assertTrue(output.contains("the seed has: paid"), output);
    }

    @Test
    void callsThatTheHookFailsNameTheSetting() throws Exception {
        String output = Child.run("true", Framework.class, "true");

        assertEquals(
                3,
                output.lines()
                        .filter(line -> line.matches("failed: .*shutdownHook\\(false\\).*"))
                        .count(),
                output);
    }

    static final class Framework {
        private Framework() {}

        public static void main(String[] args) {
            boolean hook = Boolean.parseBoolean(args[0]);
            Cluster seed = Hearsay.builder()
                    .name("seed")
                    .bind("127.0.0.1", 0)
                    .shutdownHook(false)
                    .start();
            Cluster shop = Hearsay.builder()
                    .name("shop")
                    .bind("127.0.0.1", 0)
                    .seeds(Nodes.address(seed))
                    .drain(Duration.ofMillis(200))
                    .shutdownHook(hook)
                    .shutdownTimeout(Duration.ofSeconds(15))
                    .open();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                CompletableFuture<Void> beforeRequest =
                        hook ? shop.closed() : shop.gracefulLeave().begin(WhenLate.WAIT);
                beforeRequest.join();
                finishRequest(shop);
                shop.close();
                System.out.println("the seed has: "
                        + seed.state().map("orders", Codec.TEXT).get("1"));
            }));
            System.exit(0);
        }

        private static void finishRequest(Cluster shop) {
            List<Runnable> calls = List.of(
                    () -> shop.state()
                            .map("orders", Codec.TEXT)
                            .put("1", "paid")
                            .join(),
                    () -> shop.topic("orders").publish(new byte[1]).join(),
                    () -> shop.topic("orders").subscribe(message -> {}));
            for (Runnable call : calls) {
                try {
                    call.run();
                } catch (RuntimeException e) {
                    System.out.println("failed: " + e);
                }
            }
        }
    }
}
