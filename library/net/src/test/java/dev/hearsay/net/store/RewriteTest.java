package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RewriteTest {
    private static final int STEP = 512;

    @TempDir
    private Path directory;

    @Test
    void killedConversionsLeaveOneCopyAndNothingElse() throws IOException {
        byte[] old = StoreWorkload.fixture("closed-0.6.1.db");
        Path path = directory.resolve("state");
        Files.writeString(directory.resolve("state.partial"), "of a kill during the copying");
        ForgetfulDisk disk = new ForgetfulDisk(old);
        long firstLength = 0;
        // Each attempt gets one write or sync further than the last.
        for (int attempt = 1; LogHeader.read(disk) == null; attempt++) {
            AtomicInteger left = new AtomicInteger(attempt);
            ForgetfulDisk running = new ForgetfulDisk(disk.afterKill());
            running.fails = () -> {
                if (left.getAndDecrement() == 0) {
                    throw new CancellationException("killed");
                }
                return false;
            };
            assertThrows(CancellationException.class, () -> StoreFiles.open(running, path, false, STEP));
            firstLength = attempt == 1 ? running.length() : firstLength;
            assertEquals(firstLength, running.length());
            disk = running;
        }
        assertEquals(ForgetfulDisk.recover(old), ForgetfulDisk.recover(disk.afterKill()));
        Path[] left;
        try (var files = Files.list(directory)) {
            left = files.toArray(Path[]::new);
        }
        assertEquals(1, left.length);
        assertArrayEquals(old, Files.readAllBytes(left[0]));
    }
}
