package dev.hearsay.agent.project;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.agent.tasks.Note;
import dev.hearsay.agent.tasks.Overview;
import dev.hearsay.net.Await;
import dev.hearsay.net.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members on real sockets, with their folder. */
@Tag("slow")
class ProjectMemberTest {
    private static final Project SHOP = new Project(Path.of("/srv/shop"), Path.of("/srv/shop"));
    private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

    @TempDir
    Path data;

    private final List<ProjectMember> running = Collections.synchronizedList(new ArrayList<>());

    @AfterEach
    void stop() {
        running.parallelStream().forEach(ProjectMember::close);
    }

    @Test
    void tenThatStartAtOnceFormOneCluster() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        for (Future<ProjectMember> started :
                threads.invokeAll(Collections.<Callable<ProjectMember>>nCopies(10, () -> start(Map.of())))) {
            started.get();
        }
        threads.shutdown();
        awaitMembers(10);
    }

    /** The first process's node is down before its slot is free, as at every end. Then the second cannot meet it. */
    @Test
    void aProcessThatWillStartOverLetsNoOtherBegin() throws Exception {
        ProjectMember ending = start(Map.of());
        ending.cluster().close();
        Path folder = ProjectMember.folder(data, SHOP);
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<ProjectMember>> starts = Stream.generate(() -> threads.submit(() -> start(Map.of())))
                .limit(3)
                .toList();
        threads.shutdown();
        Await.until("one of them has started", Duration.ofMinutes(2), () -> {
            boolean secondBegun = Files.exists(folder.resolve("3.json"));
            boolean firstDone = starts.stream().anyMatch(Future::isDone);
            assertTrue(firstDone || !secondBegun, "a starter waits for another starter");
            return firstDone;
        });
        end(ending);
        for (Future<ProjectMember> started : starts) {
            started.get();
        }
        awaitMembers(3);
    }

    @Test
    void theNextProcessHasWhatOnlyTheLastOneKnew() throws Exception {
        ProjectMember first = start(Map.of());
        ProjectMember second = start(Map.of());
        String early =
                first.board().add(new Board.Fields("early", List.of(), null)).join();
        first.board().writeNote("plan", "old").join();
        first.board().writeNote("gone", "soon").join();
        end(first);
        second.board().finish(early, "done", List.of()).join();
        second.board().add(new Board.Fields("late", List.of(early), null)).join();
        second.board().writeNote("plan", "new").join();
        second.board().writeNote("gone", "").join();
        end(second);

        Board board = start(Map.of()).board();
        assertEquals(List.of("early done", "late ready"), tasks(board));
        assertEquals(
                List.of("plan"), board.notes().join().stream().map(Note::key).toList());
        assertEquals("new", board.note("plan").join().current().text());
    }

    /** Two processes wrote the fixture. One left, and the other went on until it was killed. It is never written anew. */
    @Test
    void aFolderOfVersionOneOpens() throws Exception {
        Path folder = copyFixture("project-v1");
        byte[] key = Files.readAllBytes(folder.resolve("keyring.json"));
        Board board = start(Map.of()).board();
        assertEquals(
                List.of("Design the schema done", "Write the migration ready", "Déployer 🚀\nto all blocked"),
                tasks(board));
        Overview all = board.overview().join();
        assertEquals("see schema.sql", all.results(all.tasks().get(0)).get(0).text());
        assertEquals(2, all.results(all.tasks().get(0)).get(0).agreed());
        assertEquals("the second", board.note("plan").join().current().text());
        assertArrayEquals(key, Files.readAllBytes(folder.resolve("keyring.json")));
    }

    @Test
    void aFolderOfALaterVersionIsRefusedAndLeftAlone() throws Exception {
        Path folder = Files.createDirectories(ProjectMember.folder(data, SHOP));
        Files.writeString(folder.resolve("project.json"), "{\"v\":2}");
        Files.writeString(folder.resolve("2.state"), "unknown");
        assertTrue(assertThrows(IOException.class, () -> start(Map.of()))
                .getMessage()
                .contains("later release"));
        assertEquals("unknown", Files.readString(folder.resolve("2.state")));
    }

    @Test
    void onlyTheUserReadsTheKeyAndAnotherProjectCannotJoin() throws Exception {
        ProjectMember shop = start(Map.of());
        Path folder = ProjectMember.folder(data, SHOP);
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)));
        assertTrue(shop.cluster().self().address().getAddress().isLoopbackAddress());
        ProjectMember blog =
                ProjectMember.start(data, new Project(Path.of("/srv/blog"), Path.of("/srv/blog")), "b", Map.of());
        running.add(blog);
        String address = "127.0.0.1:" + shop.cluster().self().address().getPort();
        assertEquals(0, blog.cluster().join(address).join().contacted());
    }

    @Test
    void processesWithTheSameFlagsOrNoneMeetThoseOfAnotherMachine() throws Exception {
        String desk = "127.0.0.1:" + Ports.free();
        Map<Setting, List<String>> flags = Map.of(Setting.BIND, List.of(desk), Setting.ENCRYPT, List.of(KEY));
        start(flags)
                .board()
                .add(new Board.Fields("from the desk", List.of(), null))
                .join();
        start(flags);
        start(Map.of());
        ProjectMember laptop = laptop(desk);
        awaitMembers(4);
        Await.until(
                "the task arrives",
                Duration.ofSeconds(60),
                () -> tasks(laptop.board()).size() == 1);
    }

    @Test
    void flagsThatWouldSplitTheProjectAreRefused() throws Exception {
        start(Map.of(Setting.NODE, List.of("reviewer")));
        assertTrue(assertThrows(ConfigException.class, () -> start(Map.of(Setting.ENCRYPT, List.of(KEY))))
                .getMessage()
                .contains("another key"));
        assertTrue(assertThrows(ConfigException.class, () -> start(Map.of(Setting.NODE, List.of("reviewer"))))
                .getMessage()
                .contains("its own -node"));
        start(Map.of());
        awaitMembers(2);
    }

    /** Release 0.4 wrote the fixture and its export. Neither is ever written anew. */
    @Test
    void aFolderWithHistoriesAndVersionsOfNotesOpens() throws Exception {
        copyFixture("project-v1-history");
        assertEquals(
                Files.readAllLines(Path.of("src/test/resources/board-v1.jsonl")),
                start(Map.of()).board().exportLines().join());
    }

    @Test
    void aProcessThatCannotBeReachedIsNamedAndItsStoreIsRead() throws Exception {
        ProjectMember silent = start(Map.of());
        silent.board().add(new Board.Fields("stored", List.of(), null)).join();
        silent.cluster().close();
        Board board = start(Map.of()).board();
        assertEquals(List.of("stored ready"), tasks(board));
        assertTrue(board.warnings().join().toString().contains(silent.board().self()));
    }

    @Test
    void anAssistantKeepsItsNameAndMailWhileOthersComeAndGo() throws Exception {
        ProjectMember first = assistant("editor");
        ProjectMember second = assistant("editor");
        end(first);
        end(second);
        Board other = assistant("terminal").board();
        String name = second.board().self();
        assertEquals(List.of(name), other.send("welcome back", name).join().absent());
        Board back = assistant("editor").board();
        assertEquals(name, back.self());
        assertEquals(
                "welcome back",
                back.await(Duration.ofMinutes(1)).join().messages().get(0).text());
        assertEquals(first.board().self(), assistant("editor").board().self());
    }

    @Test
    void anotherMachineJoinsAfterTheFirstProcessHasEnded() throws Exception {
        String desk = "127.0.0.1:" + Ports.free();
        ProjectMember first = start(Map.of(Setting.BIND, List.of(desk), Setting.ENCRYPT, List.of(KEY)));
        start(Map.of()).board().claim("", List.of("src")).join();
        end(first);
        Board laptop = laptop(desk).board();
        Await.until(
                "the claim arrives",
                Duration.ofMinutes(2),
                () -> laptop.overview().join().paths().containsKey("src"));
        assertEquals(
                List.of(),
                start(Map.of()).board().warnings().join().stream()
                        .filter(one -> one.contains(desk))
                        .toList());
        awaitMembers(3);
    }

    @Test
    void anUnreachedSeedAndAPortOfAnotherProjectAreNamed() throws Exception {
        String desk = "127.0.0.1:" + Ports.free();
        Board laptop = laptop(desk).board();
        assertTrue(laptop.warnings().join().toString().contains("Cannot reach " + desk));
        start(Map.of(Setting.BIND, List.of(desk), Setting.ENCRYPT, List.of(KEY)))
                .board()
                .add(new Board.Fields("a", List.of(), null))
                .join();
        Await.until(
                "the warning ends",
                Duration.ofMinutes(2),
                () -> laptop.warnings().join().isEmpty());
        ProjectMember blog =
                ProjectMember.start(data, new Project(data, data), "blog", Map.of(Setting.BIND, List.of(desk)));
        running.add(blog);
        assertTrue(blog.board().warnings().join().toString().contains("its own port"));
    }

    private Path copyFixture(String name) throws IOException {
        Path folder = Files.createDirectories(ProjectMember.folder(data, SHOP));
        try (Stream<Path> files = Files.list(Path.of("src/test/resources", name))) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(file.getFileName()));
            }
        }
        return folder;
    }

    private ProjectMember laptop(String desk) throws Exception {
        ProjectMember member = ProjectMember.start(
                data.resolve("laptop"),
                SHOP,
                "laptop",
                Map.of(
                        Setting.BIND,
                        List.of("127.0.0.1:0"),
                        Setting.JOIN,
                        List.of(desk),
                        Setting.ENCRYPT,
                        List.of(KEY)));
        running.add(member);
        return member;
    }

    private ProjectMember assistant(String client) throws Exception {
        ProjectMember member = ProjectMember.startAssistant(data, SHOP, client, Map.of());
        running.add(member);
        member.board().introduce(client).join();
        return member;
    }

    private ProjectMember start(Map<Setting, List<String>> flags) throws Exception {
        ProjectMember member = ProjectMember.start(data, SHOP, "shop", flags);
        running.add(member);
        return member;
    }

    private void end(ProjectMember member) {
        running.remove(member);
        member.close();
    }

    private void awaitMembers(int count) {
        Await.until(
                "all see all",
                Duration.ofSeconds(60),
                () -> running.stream()
                        .allMatch(member -> member.cluster().members().stream()
                                        .filter(one -> one.status().live())
                                        .count()
                                == count));
    }

    private static List<String> tasks(Board board) {
        return board.overview().join().tasks().stream()
                .map(task -> task.item().text() + " " + task.stage().text())
                .toList();
    }
}
