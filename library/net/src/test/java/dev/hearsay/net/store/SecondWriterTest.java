package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.HearsayException;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.net.Await;
import dev.hearsay.net.Child;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** POSIX releases a process's lock when that process closes any descriptor of the file. */
@Tag("slow")
class SecondWriterTest {
    @TempDir
    private Path directory;

    private Path file() {
        return directory.resolve("state");
    }

    private static Cluster member(Path file) {
        return Hearsay.builder()
                .name("a")
                .bind("127.0.0.1", 0)
                .stateStore(file, true)
                .open();
    }

    private static void put(Cluster member, String key) {
        member.state().map("m", Codec.TEXT).put(key, "v").join();
    }

    private void assertSecondProcess(String outcome) throws Exception {
        String said = Child.run("true", Second.class, file().toString());
        assertTrue(said.contains(outcome), said);
    }

    @Test
    void aRefusedOpenInTheSameJvmKeepsTheLock() throws Exception {
        try (Cluster first = member(file())) {
            Path otherName = Files.createLink(directory.resolve("link"), file());
            assertThrows(HearsayException.class, () -> member(otherName));
            assertSecondProcess("is in use");
            put(first, "after");
        }
    }

    @Test
    void aWriterTakesTheLockAgainAfterTheApplicationHasCopiedTheFile() throws Exception {
        try (Cluster first = member(file())) {
            Files.copy(file(), directory.resolve("copy"));
            long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(200);
            Await.until("the member has gone on writing", () -> {
                boolean late = System.nanoTime() - until > 0;
                put(first, "key");
                return late;
            });
            assertSecondProcess("is in use");
        }
    }

    @Test
    void noAcknowledgedWriteIsLostWhenASecondProcessGetsIn() throws Exception {
        try (Cluster first = member(file())) {
            put(first, "before");
            String said = "";
            // The writer renews its lock now and then.
            for (int attempt = 0; attempt < 10 && !said.contains("has written"); attempt++) {
                Files.readAllBytes(file());
                said = Child.run("true", Second.class, file().toString());
            }
            assertTrue(said.contains("has written"), said);
            assertThrows(CompletionException.class, () -> put(first, "after"));
            assertTrue(first.conditions().current().toString().contains("was taken over by another process"));
        }
        try (Cluster later = member(file())) {
            assertEquals(
                    Set.of("before", "second"),
                    later.state().map("m", Codec.TEXT).all().keySet());
            assertEquals("0", later.state().stats().get("store_damaged"));
        }
    }

    static final class Second {
        private Second() {}

        public static void main(String[] arguments) {
            try (Cluster second = member(Path.of(arguments[0]))) {
                put(second, "second");
                System.out.println("has written");
            }
        }
    }
}
