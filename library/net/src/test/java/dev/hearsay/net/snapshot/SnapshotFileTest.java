package dev.hearsay.net.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.hearsay.HearsayException;
import dev.hearsay.core.Address;
import dev.hearsay.net.Await;
import dev.hearsay.net.Child;
import dev.hearsay.net.snapshot.SnapshotContent.Known;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

@Tag("slow")
class SnapshotFileTest {
    private static final Address A = Address.ipv4(10, 0, 0, 1, 7946);
    private static final Address B = Address.ipv4(10, 0, 0, 2, 7947);

    @TempDir
    Path dir;

    private Path file;

    @BeforeEach
    void name() {
        file = dir.resolve("snapshot");
    }

    /** A semicolon ends a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            alive: b B;not-alive: b;# failed: b                                          | true
            alive: b B;not-alive: b;# failed: b;not-alive: b;# failed: b;# in doubt: b   | true
            alive: b B;# failed: b;# in doubt: b                                         | true
            alive: a B;not-alive: a;# failed: b                                          | false
            """)
    void aFailedMemberKeepsItsAddressInARewrittenFile(String lines, boolean hasAddress) throws Exception {
        // The torn line causes a rewrite.
        Files.writeString(file, lines.replace("B", B.toString()).replace(';', '\n') + "\nclo");
        for (int life = 0; life < 2; life++) {
            SnapshotContent content = reopened(false);
            assertEquals(Map.of("b", Optional.of(B).filter(any -> hasAddress)), content.failed());
            assertEquals(List.of(), content.alive());
            assertFalse(text().endsWith("clo"));
        }
    }

    @Test
    void onlyAFailureThatStillStandsIsCompany() throws Exception {
        assertTrue(hasCompanyAfter(snapshot -> snapshot.failed("b", B)));
        assertEquals("alive: b " + B + "\nnot-alive: b\n# failed: b\n", text());
        assertTrue(hasCompanyAfter(snapshot -> snapshot.notAlive("d")));
        assertTrue(hasCompanyAfter(snapshot -> snapshot.failed("c", A)));
        assertTrue(hasCompanyAfter(snapshot -> snapshot.notAlive("c")));
        assertFalse(hasCompanyAfter(snapshot -> snapshot.notAlive("b")));
    }

    @Test
    void linesOfAnEarlierReleaseEndAFailure() throws Exception {
        Files.writeString(file, "# failed: b\nalive: b " + B + "\nnot-alive: b\n");
        assertFalse(hasCompanyAfter(snapshot -> {}));
    }

    private boolean hasCompanyAfter(Consumer<SnapshotFile> change) throws Exception {
        SnapshotFile snapshot = SnapshotFile.open(file, false, Thread::new);
        change.accept(snapshot);
        snapshot.close().get(30, TimeUnit.SECONDS);
        SnapshotFile next = SnapshotFile.open(file, false, Thread::new);
        end(next);
        return !next.remembered().failed().isEmpty()
                || !next.remembered().alive().isEmpty();
    }

    @Test
    void whatWasWrittenIsRememberedByTheNextStart() throws Exception {
        HeldWriter writer = new HeldWriter();
        SnapshotFile first = SnapshotFile.open(file, false, writer);
        assertEquals(SnapshotContent.NOTHING, first.remembered());
        first.alive("web one", A);
        first.alive("b", B);
        first.notAlive("b");
        first.notAlive("never seen");
        first.clocks(3, 4, 5);
        first.clocks(2, 9, 1);
        writer.release();
        end(first);
        assertEquals(
                new SnapshotContent(List.of(new Known("web one", A)), Map.of(), false, 3, 9, 5, 0, false),
                reopened(false));
        assertEquals(
                "alive: web one 10.0.0.1:7946\nclock: 3\nevent-clock: 9\nquery-clock: 5\n", Files.readString(file));
    }

    @Test
    void itIsWrittenWhileTheNodeRuns() throws Exception {
        SnapshotFile snapshot = SnapshotFile.open(file, false, Thread::new);
        for (int i = 0; i < 1_000; i++) {
            snapshot.alive("node-" + i, A);
        }
        Await.until("all are in the file", () -> text().endsWith("alive: node-999 10.0.0.1:7946\n"));
        snapshot.notAlive("node-7");
        Await.until("the change is in the file", () -> text().endsWith("not-alive: node-7\n"));
        end(snapshot);
    }

    @Test
    void whatTheFileSaysAlreadyIsNotWrittenAgain() throws Exception {
        Files.writeString(file, "alive: a 10.0.0.1:7946\nclock: 3\n");
        SnapshotFile snapshot = SnapshotFile.open(file, false, Thread::new);
        snapshot.alive("a", A);
        snapshot.clocks(3, 0, 0);
        end(snapshot);
        assertEquals("alive: a 10.0.0.1:7946\nclock: 3\n", text());
    }

    @Test
    void aLeaveIsWrittenAtOnceAndNothingAfterIt() throws Exception {
        SnapshotFile snapshot = SnapshotFile.open(file, true, Thread::new);
        snapshot.alive("a", A);
        snapshot.leave();
        snapshot.notAlive("a");
        snapshot.clocks(9, 9, 9);
        Await.until("the leave is in the file", () -> text().endsWith("leave\n"));
        end(snapshot);
        assertEquals("alive: a 10.0.0.1:7946\nleave\n", text());
        assertEquals(new SnapshotContent(List.of(), Map.of(), true, 0, 0, 0, 0, false), reopened(false));
        assertEquals(List.of(new Known("a", A)), reopened(true).alive());
    }

    @Test
    void theFileIsWrittenAnewBeforeItGrowsTooLong() throws Exception {
        SnapshotFile snapshot = SnapshotFile.open(file, false, Thread::new);
        snapshot.alive("stays", B);
        for (int round = 0; snapshot.compactions() == 0; round++) {
            assertTrue(round < 40, "never written anew");
            int before = round;
            for (int i = 0; i < 500; i++) {
                snapshot.alive("a-rather-long-name-of-a-member-that-comes-and-goes-" + round + "-" + i, A);
            }
            Await.until(
                    "round " + round + " is in the file",
                    () -> text().contains("-" + before + "-499 ") || compacted(snapshot));
            for (int i = 0; i < 500; i++) {
                snapshot.notAlive("a-rather-long-name-of-a-member-that-comes-and-goes-" + round + "-" + i);
            }
        }
        snapshot.clocks(7, 8, 9);
        end(snapshot);
        assertTrue(Files.size(file) < SnapshotLog.MIN_COMPACT_BYTES, Files.size(file) + " bytes");
        assertFalse(Files.exists(dir.resolve("snapshot.compact")));
        SnapshotContent remembered = reopened(false);
        assertTrue(remembered.alive().contains(new Known("stays", B)));
        assertEquals(7, remembered.clock());
    }

    @Test
    void aTornEndIsTakenAwayBeforeAnythingIsAppended() throws Exception {
        Files.writeString(file, "alive: a 10.0.0.1:7946\nclock: 3\nalive: b 10.0.0.2:79");
        HeldWriter writer = new HeldWriter();
        SnapshotFile snapshot = SnapshotFile.open(file, false, writer);
        snapshot.alive("c", B);
        writer.release();
        end(snapshot);
        assertEquals(
                "alive: a 10.0.0.1:7946\nalive: c 10.0.0.2:7947\nclock: 3\nevent-clock: 0\nquery-clock: 0\n", text());
        assertFalse(Files.exists(dir.resolve("snapshot.damaged")));
    }

    @Test
    void aCrashAtAnyByteKeepsTheLinesBeforeIt() throws Exception {
        String whole = "alive: a 10.0.0.1:7946\nalive: b 10.0.0.2:7947\nnot-alive: a\n";
        List<String> afterLines = List.of("[c]", "[a, c]", "[a, b, c]", "[b, c]");
        for (int length = 0; length <= whole.length(); length++) {
            String written = whole.substring(0, length);
            // A power cut can leave zeros in place of the rest.
            for (String rest : List.of("", "\0".repeat(whole.length() - length))) {
                Files.writeString(file, written + rest);
                SnapshotFile snapshot = SnapshotFile.open(file, false, Thread::new);
                snapshot.alive("c", B);
                end(snapshot);
                int lines = (int) written.chars().filter(each -> each == '\n').count();
                assertEquals(
                        afterLines.get(lines),
                        reopened(false).alive().stream()
                                .map(Known::name)
                                .toList()
                                .toString(),
                        written);
            }
        }
    }

    @Test
    void whatNobodyUnderstandsIsKeptBesideTheNewFile() throws Exception {
        String damaged = "alive: b 10.0.0.2:7947\nal??e: c\nsince Serf 9: 7\n";
        Files.writeString(file, damaged);
        SnapshotFile snapshot = SnapshotFile.open(file, false, Thread::new);
        assertEquals(2, snapshot.remembered().ignored());
        snapshot.alive("a", A);
        end(snapshot);
        assertEquals(damaged, Files.readString(dir.resolve("snapshot.damaged")));
        assertEquals(
                List.of(new Known("b", B), new Known("a", A)), reopened(false).alive());
    }

    @Test
    void anotherProgramsFileIsRefusedAndLeftAsItIs() throws Exception {
        for (String content : List.of(
                "{\n  \"node_name\": \"a\"\n}\n",
                "{\"node_name\": \"a\"}",
                "# mine\nnode_name: a\n",
                "a-secret-token")) {
            Files.writeString(file, content);
            HearsayException refused =
                    assertThrows(HearsayException.class, () -> SnapshotFile.open(file, false, Thread::new));
            assertTrue(String.valueOf(refused.getMessage()).contains(file + " is not a peer list"), refused::toString);
            assertEquals(content, Files.readString(file));
        }
    }

    @Test
    void whatAPowerCutHasMadeZerosOfIsWrittenAnew() throws Exception {
        Files.write(file, new byte[5000]);
        SnapshotFile snapshot = SnapshotFile.open(file, false, Thread::new);
        snapshot.alive("a", A);
        end(snapshot);
        assertEquals(List.of(new Known("a", A)), reopened(false).alive());
    }

    @Test
    void aSecondNodeOnTheSameFileIsTold() throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(SnapshotFile.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        SnapshotFile first = SnapshotFile.open(file, false, Thread::new);
        try {
            assertEquals(List.of(), lines.list);
            end(SnapshotFile.open(file, false, Thread::new));
            assertEquals(1, lines.list.size());
            String said = lines.list.get(0).getFormattedMessage();
            assertTrue(said.contains(file + ": another member writes it, too"), said);
        } finally {
            logger.detachAppender(lines);
            end(first);
        }
    }

    /** As containers mount a single file. */
    @Test
    void aFileThatNothingCanTakeThePlaceOfIsWrittenAnewInPlace() throws Exception {
        Path host = Files.writeString(
                dir.resolve("host"), "alive: b 10.0.0.2:7947\ntorn, and longer than what replaces it");
        Files.createFile(file);
        String said =
                Child.runWithMounts("mount --bind '" + host + "' '" + file + "'", Rewriting.class, file.toString());
        assertFalse(said.contains("not written"), said);
        assertEquals(
                "alive: b 10.0.0.2:7947\nalive: a 10.0.0.1:7946\nclock: 0\nevent-clock: 0\nquery-clock: 0\n",
                Files.readString(host));
        assertFalse(Files.exists(dir.resolve("snapshot.compact")));
    }

    /** A process that opens a torn file, adds a member and ends. */
    static final class Rewriting {
        private Rewriting() {}

        public static void main(String[] arguments) throws Exception {
            HeldWriter writer = new HeldWriter();
            SnapshotFile snapshot = SnapshotFile.open(Path.of(arguments[0]), false, writer);
            snapshot.alive("a", A);
            writer.release();
            end(snapshot);
            if (snapshot.writeFailures() > 0) {
                System.out.println("it was not written");
            }
        }
    }

    @Test
    void aDiskThatRefusesStopsNothingAndAllIsWrittenLater() throws Exception {
        Path away = Files.createDirectory(dir.resolve("away"));
        Path there = away.resolve("snapshot");
        Files.writeString(there, "alive: a 10.0.0.1:7946\ntorn");
        HeldWriter writer = new HeldWriter();
        SnapshotFile snapshot = SnapshotFile.open(there, false, writer);
        Files.delete(there);
        Files.delete(away);
        snapshot.alive("b", B);
        writer.release();
        Await.until("the failure is counted", () -> snapshot.writeFailures() > 0);
        snapshot.alive("c", B);
        Files.createDirectory(away);
        end(snapshot);
        assertEquals(1, snapshot.writeFailures());
        SnapshotFile again = SnapshotFile.open(there, false, Thread::new);
        end(again);
        assertEquals(
                List.of("a", "b", "c"),
                again.remembered().alive().stream().map(Known::name).toList());
    }

    @Test
    void aFullDiskIsAnErrorOfTheWriteThatMetIt() throws IOException {
        Path full = Path.of("/dev/full");
        Assumptions.assumeTrue(Files.exists(full), "no /dev/full here");
        try (SnapshotLog disk = new SnapshotLog(full)) {
            IOException e = assertThrows(IOException.class, () -> disk.append("alive: a 10.0.0.1:7946\n"));
            assertTrue(String.valueOf(e.getMessage()).contains("No space left"), e::toString);
        }
    }

    /** Who may choose a name must not be able to choose a line. */
    @Test
    void namesThatBreakALineAreNotRecorded() throws Exception {
        SnapshotFile snapshot = SnapshotFile.open(file, false, Thread::new);
        snapshot.alive("a", A);
        snapshot.alive("x\nleave\n#", A);
        snapshot.alive("", A);
        snapshot.notAlive("y".repeat(SnapshotReader.MAX_NAME_BYTES + 1));
        String longest = "z".repeat(SnapshotReader.MAX_NAME_BYTES);
        snapshot.alive(longest, B);
        end(snapshot);
        assertEquals(3, snapshot.notRecorded());
        assertEquals(
                List.of(new Known("a", A), new Known(longest, B)),
                reopened(false).alive());
    }

    @Test
    void ofTooManyTheOneHeardOfLongestAgoGoes() throws Exception {
        SnapshotFile snapshot = SnapshotFile.open(file, false, Thread::new);
        for (int i = 0; i < SnapshotReader.MAX_NAMES; i++) {
            snapshot.alive("node-" + i, A);
        }
        Await.until(
                "all are in the file",
                () -> text().endsWith("node-" + (SnapshotReader.MAX_NAMES - 1) + " 10.0.0.1:7946\n"));
        snapshot.alive("node-0", A);
        snapshot.alive("one more", B);
        end(snapshot);
        SnapshotContent remembered = reopened(false);
        assertEquals(0, remembered.ignored());
        assertEquals(SnapshotReader.MAX_NAMES, remembered.alive().size());
        assertTrue(remembered.alive().contains(new Known("one more", B)));
        assertTrue(remembered.alive().contains(new Known("node-0", A)));
        assertFalse(remembered.alive().contains(new Known("node-1", A)));
    }

    @Test
    void manyThreadsMayTellItOfMembers() throws Exception {
        SnapshotFile snapshot = SnapshotFile.open(file, false, Thread::new);
        List<Thread> threads = new ArrayList<>();
        for (int t = 0; t < 4; t++) {
            int from = t * 100;
            Thread thread = new Thread(() -> {
                for (int i = from; i < from + 100; i++) {
                    snapshot.alive("node-" + i, A);
                    snapshot.clocks(i, i, i);
                    if (i % 2 == 0) {
                        snapshot.notAlive("node-" + i);
                    }
                }
            });
            thread.start();
            threads.add(thread);
        }
        for (Thread thread : threads) {
            thread.join();
        }
        end(snapshot);
        SnapshotContent remembered = reopened(false);
        assertEquals(200, remembered.alive().size());
        assertEquals(399, remembered.eventClock());
    }

    @Test
    void aLinkIsFollowedAlsoWhenTheFileIsWrittenAnew() throws Exception {
        Path target = Files.writeString(dir.resolve("target"), "alive: torn");
        Files.createSymbolicLink(file, target);
        HeldWriter writer = new HeldWriter();
        SnapshotFile snapshot = SnapshotFile.open(file, false, writer);
        snapshot.alive("a", A);
        writer.release();
        end(snapshot);
        assertTrue(Files.isSymbolicLink(file));
        assertTrue(Files.readString(target).startsWith("alive: a "));
    }

    @Test
    void aPlaceThatIsNoFileIsAnErrorThatNamesIt() {
        HearsayException directory =
                assertThrows(HearsayException.class, () -> SnapshotFile.open(dir, false, Thread::new));
        assertTrue(String.valueOf(directory.getMessage()).contains(dir + ": "), directory::toString);
        Path nowhere = dir.resolve("missing").resolve("snapshot");
        HearsayException missing =
                assertThrows(HearsayException.class, () -> SnapshotFile.open(nowhere, false, Thread::new));
        assertTrue(
                String.valueOf(missing.getMessage()).contains(nowhere + ": its directory does not exist"),
                missing::toString);
    }

    /** Holds the writer back, so that all changes until then are one batch. */
    private static final class HeldWriter implements ThreadFactory {
        private final CompletableFuture<Void> released = new CompletableFuture<>();

        @Override
        public Thread newThread(Runnable work) {
            return new Thread(() -> {
                released.join();
                work.run();
            });
        }

        void release() {
            released.complete(null);
        }
    }

    private SnapshotContent reopened(boolean rejoin) throws Exception {
        SnapshotFile snapshot = SnapshotFile.open(file, rejoin, Thread::new);
        end(snapshot);
        return snapshot.remembered();
    }

    private static void end(SnapshotFile snapshot) throws Exception {
        snapshot.close().get(20, TimeUnit.SECONDS);
    }

    private static boolean compacted(SnapshotFile snapshot) {
        return snapshot.compactions() > 0;
    }

    private String text() {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
