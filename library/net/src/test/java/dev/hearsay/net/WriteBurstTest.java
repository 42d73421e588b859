package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.core.state.StateOverrun;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class WriteBurstTest {
    private static final String SURVIVED = "each write has succeeded or was refused, and the next one works";

    @Test
    void writerThatNeverWaitsIsRefusedBeforeTheHeapIsFull() throws Exception {
        String output = Child.run("true", Writer.class);
        assertTrue(output.contains(SURVIVED), output);
    }

    @Test
    void updaterThatNeverWaitsIsRefusedBeforeTheHeapIsFull() throws Exception {
        String output = Child.run("true", Updater.class);
        assertTrue(output.contains(SURVIVED), output);
    }

    @Test
    void writerThatIsFasterThanTheLoopIsSlowedAndLosesNothing() throws Exception {
        String output = Child.run("true", Adder.class);
        assertTrue(output.contains("counted 400000"), output);
    }

    /** Makes more additions than a heap of 128 MB can queue, and waits only for the last. */
    public static final class Adder {
        private Adder() {}

        public static void main(String[] args) {
            try (Cluster member = Hearsay.builder().bind("127.0.0.1", 0).start()) {
                var counter = member.state().counter("hits");
                for (int i = 1; i < 400_000; i++) {
                    var _ = counter.add(1);
                }
                counter.add(1).join();
                System.out.println("counted " + counter.value());
            }
        }
    }

    /** Makes updates of one register, whose functions capture 600 MB, in a heap of 128 MB. */
    public static final class Updater {
        private Updater() {}

        public static void main(String[] args) {
            try (Cluster member = Hearsay.builder().bind("127.0.0.1", 0).start()) {
                var register = member.state().register("r", Codec.BYTES);
                List<CompletableFuture<Boolean>> outcomes = new ArrayList<>();
                for (int i = 0; i < 10_000; i++) {
                    byte[] value = new byte[60_000];
                    outcomes.add(register.update(values -> value)
                            .handle((done, failure) -> failure == null || failure instanceof StateOverrun));
                }
                if (outcomes.stream().allMatch(CompletableFuture::join)) {
                    member.state()
                            .map("m", Codec.BYTES)
                            .put("last", new byte[1])
                            .join();
                    System.out.println(SURVIVED);
                }
            }
        }
    }

    /** Writes 600 MB to a member in a heap of 128 MB. */
    public static final class Writer {
        private Writer() {}

        public static void main(String[] args) {
            try (Cluster member = Hearsay.builder().bind("127.0.0.1", 0).start()) {
                var map = member.state().map("m", Codec.BYTES);
                List<CompletableFuture<Boolean>> outcomes = new ArrayList<>();
                for (int i = 0; i < 30_000; i++) {
                    outcomes.add(map.put("k" + i % 100, new byte[20_000])
                            .handle((done, failure) -> failure == null || failure instanceof StateOverrun));
                }
                if (outcomes.stream().allMatch(CompletableFuture::join)) {
                    map.put("last", new byte[1]).join();
                    System.out.println(SURVIVED);
                }
            }
        }
    }
}
