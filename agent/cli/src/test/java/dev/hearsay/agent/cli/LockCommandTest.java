package dev.hearsay.agent.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import dev.hearsay.agent.InsideAgent;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.net.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code lock} as a process of its own, and {@code leases}. One agent is the only voter. */
@Tag("slow")
@Timeout(180)
@EnabledOnOs(OS.LINUX)
class LockCommandTest {
    /** Ignores TERM, and has a child and an orphan that do so too. Each writes its id. */
    private static final String STUBBORN =
            "trap '' TERM; (sleep 600 & echo $! >>pids); sleep 600 & echo $! >>pids; echo $$ >>pids; wait";

    private static InsideAgent voter;

    private final List<Process> locks = new ArrayList<>();

    @TempDir
    Path folder;

    @BeforeAll
    static void start() throws Exception {
        voter = InsideAgent.start("a", Map.of(Setting.VOTERS, "a"));
    }

    @AfterAll
    static void stop() {
        voter.close();
    }

    @AfterEach
    void endLocks() {
        locks.forEach(Process::destroyForcibly);
    }

    private Process lock(String rpcFlag, String... args) throws IOException {
        // In a process group of its own, which tests can signal.
        return lockUnder(List.of("setsid"), rpcFlag, args);
    }

    private Process lockUnder(List<String> program, String rpcFlag, String... args) throws IOException {
        List<String> command = new ArrayList<>(program);
        command.addAll(AgentProcess.hearsay("lock", rpcFlag));
        command.addAll(List.of(args));
        locks.add(new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start());
        return locks.get(locks.size() - 1);
    }

    private String output() throws IOException {
        return Files.readString(folder.resolve("output"));
    }

    private List<String> awaitPids(int count) throws IOException {
        Path file = folder.resolve("pids");
        Await.until(
                "the command runs",
                Duration.ofMinutes(1),
                () -> Files.exists(file) && Files.readAllLines(file).size() == count);
        return Files.readAllLines(file);
    }

    private static boolean runs(String pid) {
        try {
            return !Files.readString(Path.of("/proc", pid, "status")).contains("State:\tZ");
        } catch (IOException gone) {
            return false;
        }
    }

    private static Leases leases() {
        return voter.cluster().leases();
    }

    @Test
    void theCommandGetsTheTokenAndItsArgumentsAndNothingOfItStays() throws Exception {
        Files.writeString(folder.resolve("file"), "expanded");
        String script = "(sleep 600 & echo $! >pids); echo $HEARSAY_LEASE_TOKEN \"$@\"; exit 7";
        Process lock = lock(voter.rpcFlag(), "plain", "--", "sh", "-c", script, "sh", "@file", "-try", "", "--");
        assertEquals(7, lock.waitFor(), output());
        assertTrue(output().matches("\\d{16} @file -try  --\n"), output());
        assertFalse(runs(awaitPids(1).get(0)));
        try (Lease next = leases().hold("plain").get()) {
            assertTrue(next.token() > Long.parseLong(output().substring(0, 16)));
        }
    }

    @Test
    void tryAndTimeoutGiveUpAndLeasesShowsTheHolders() throws Exception {
        try (Lease lease = leases().hold("taken").get();
                var claim = leases().claim(List.of("two\nlines/")).get()) {
            assertSays("has a holder", voter.type("lock", "-try", "taken", "--", "true"));
            assertSays("has a holder", voter.type("lock", "-try", "-claim", "two\nlines/", "--", "true"));
            assertSays("was not granted within 300ms", voter.type("lock", "-timeout=300ms", "taken", "--", "true"));
            assertSays("give a name and a command", voter.type("lock", "taken"));
            assertSays("must have 1 to 1024", voter.type("lock", "x".repeat(1025), "--", "true"));
            String shown = voter.type("leases").replaceAll(" +", " ");
            assertSays("Voter State\na ready\n", shown);
            assertSays("taken a " + lease.token() + " 1\n", shown);
            assertSays("two\\nlines/ a " + claim.token() + " 1\n", shown);
            assertSays("\"token\": " + lease.token(), voter.type("leases", "-format=json"));
        }
    }

    @Test
    void anAgentWithoutAMajoritySaysWhy() throws Exception {
        try (InsideAgent none = InsideAgent.start("none", Map.of());
                InsideAgent few = InsideAgent.start("few", Map.of(Setting.VOTERS, "x,y,z"))) {
            assertSays("-voters=a,b,c", none.type("lock", "job", "--", "true"));
            assertSays("a lease needs 2 of 3 voters, and 0 can vote: x does not answer", few.type("leases"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILL", "STOP"})
    void theCommandEndsBeforeTheLeaseMovesIfTheLockGets(String signal) throws Exception {
        Process lock = lock(voter.rpcFlag(), signal, "--", "sh", "-c", STUBBORN);
        List<String> pids = awaitPids(3);
        CompletableFuture<Lease> next = leases().hold(signal);
        assertEquals(
                0,
                new ProcessBuilder("sh", "-c", "kill -" + signal + " " + lock.pid())
                        .start()
                        .waitFor());
        next.get().close();
        assertEquals(List.of(), pids.stream().filter(LockCommandTest::runs).toList());
    }

    @Test
    void theCommandEndsBeforeTheLeaseMovesIfTheAgentHangs() throws Exception {
        String seed = "127.0.0.1:" + voter.cluster().self().address().getPort();
        try (AgentProcess agent = AgentProcess.startHearsay("b", "127.0.0.1", "-voters=a", "-join=" + seed)) {
            Process lock = lock("-rpc-addr=" + agent.rpc(), "hang", "--", "sh", "-c", STUBBORN);
            List<String> pids = awaitPids(3);
            CompletableFuture<Lease> next = leases().hold("hang");
            agent.pause();
            next.get().close();
            assertEquals(List.of(), pids.stream().filter(LockCommandTest::runs).toList());
            assertEquals(76, lock.waitFor(), output());
            assertSays("has not been renewed in time", output());
            agent.kill();
        }
    }

    @Test
    void termReachesTheCommand() throws Exception {
        String script = "trap 'exit 3' TERM; echo $$ >pids; sleep 600 & wait";
        Process lock = lock(voter.rpcFlag(), "-claim", "term", "--", "sh", "-c", script);
        awaitPids(1);
        lock.toHandle().destroy();
        assertEquals(3, lock.waitFor(), output());
    }

    @Test
    void aWatchdogThatDiesDuringTheWaitIsReplaced() throws Exception {
        Lease first = leases().hold("replaced").get();
        Process lock = lock(voter.rpcFlag(), "replaced", "--", "sh", "-c", STUBBORN);
        ProcessHandle watchdog = awaitWatchdog(lock);
        watchdog.destroyForcibly();
        Await.until("the watchdog is gone", Duration.ofMinutes(1), () -> !watchdog.isAlive());
        first.close();
        List<String> pids = awaitPids(3);
        lock.destroyForcibly();
        Await.until(
                "the command ends", Duration.ofMinutes(1), () -> pids.stream().noneMatch(LockCommandTest::runs));
    }

    @Test
    void termEndsTheWait() throws Exception {
        try (Lease first = leases().hold("wait").get()) {
            Process lock = lock(voter.rpcFlag(), first.name(), "--", "echo", "ran");
            String watchdog = Long.toString(awaitWatchdog(lock).pid());
            lock.toHandle().destroy();
            assertEquals(143, lock.waitFor(), output());
            assertEquals("", output());
            Await.until("the watchdog ends", Duration.ofMinutes(1), () -> !runs(watchdog));
        }
    }

    @Test
    void atLeastOutlivesTheLease() throws Exception {
        assertEquals(
                0, lock(voter.rpcFlag(), "-at-least=1h", "daily", "--", "true").waitFor(), output());
        leases().hold("daily").get().close();
        assertEquals(
                75, lock(voter.rpcFlag(), "-at-least=1h", "daily", "--", "true").waitFor(), output());
        leases().hold("daily").get().close();
    }

    @Test
    void commandThatCannotStartSpendsNoCooldown() throws Exception {
        Path job = folder.resolve("job");
        assertEquals(127, runJob(), output());
        for (String head : List.of("#!/bin/sh\r", "#!/usr/bin/env sh\r", "#!/no/such/shell -e")) {
            assertTrue(Files.writeString(job, head + "\nexit 3\n").toFile().setExecutable(true));
            assertEquals(127, runJob(), output());
        }
        // A script that has run spends it, whatever its exit code.
        Files.writeString(job, "#!/usr/bin/env sh\nexit 127\n");
        assertEquals(127, runJob(), output());
        leases().hold("job").get().close();
        assertEquals(75, runJob(), output());
    }

    private int runJob() throws Exception {
        return lock(voter.rpcFlag(), "-at-least=1h", "job", "--", "./job").waitFor();
    }

    @Test
    void impossibleTermsAreRefused() throws Exception {
        assertSays("-max-lease-term", voter.type("lock", "-term=30s", "long", "--", "true"));
        assertSays("a claim has no term", voter.type("lock", "-claim", "-term=5s", "long", "--", "true"));
    }

    @Test
    void signalsReachTheCommandOnce() throws Exception {
        String script =
                "trap '' USR1 USR2 ALRM; sleep 600 & for s in USR1 USR2 ALRM; do trap \"echo $s >>pids\" $s; done; echo up >pids; while :; do wait; done";
        Process lock = lock(voter.rpcFlag(), "signals", "--", "sh", "-c", script);
        awaitPids(1);
        signal("USR2", lock.pid());
        awaitPids(2);
        signal("ALRM", lock.pid());
        awaitPids(3);
        signal("USR1", -lock.pid());
        awaitPids(4);
        lock.toHandle().destroy();
        assertEquals(143, lock.waitFor(), output());
        assertEquals(List.of("up", "USR2", "ALRM", "USR1"), awaitPids(4));
    }

    @Test
    void quitToTheGroupReachesTheCommandAndSwallowsNoLaterSignal() throws Exception {
        String script = "trap 'echo QUIT >>pids' QUIT; echo up >pids; while :; do read -r line; done";
        Process lock = lock(voter.rpcFlag(), "quit", "--", "sh", "-c", script);
        awaitPids(1);
        signal("QUIT", -lock.pid());
        awaitPids(2);
        lock.toHandle().destroy();
        assertEquals(143, lock.waitFor(), output());
    }

    @Test
    void commandGetsTheCallersPipes() throws Exception {
        List<String> shell = List.of("bash", "-c", "\"$@\" <(echo x) 3> >(cat >pids)", "bash");
        Process lock = lockUnder(shell, voter.rpcFlag(), "pipes", "--", "sh", "-c", "cat \"$0\" >&3");
        assertEquals(0, lock.waitFor(), output());
        assertEquals(List.of("x"), awaitPids(1));
    }

    @Test
    void commandThatCannotStartGives127() throws Exception {
        Files.writeString(folder.resolve("text"), "");
        assertEquals(127, lock(voter.rpcFlag(), "text", "--", "./text").waitFor(), output());
    }

    @Test
    void childMayFinishWithinTheGrace() throws Exception {
        String script = "(trap '' TERM; echo up >pids; sleep 6; echo finished) & wait";
        Process lock = lock(voter.rpcFlag(), "-grace=1m", "grace", "--", "sh", "-c", script);
        awaitPids(1);
        signal("TERM", -lock.pid());
        assertEquals(143, lock.waitFor(), output());
        assertSays("finished", output());
    }

    @Test
    void standbyOutlivesItsAgent() throws Exception {
        String[] flags = {
            "-voters=a", "-join=127.0.0.1:" + voter.cluster().self().address().getPort()
        };
        Process lock;
        try (Lease first = leases().hold("standby").get();
                AgentProcess agent = AgentProcess.startHearsay("c", "127.0.60.1", flags)) {
            lock = lock("-rpc-addr=" + agent.rpc(), first.name(), "--", "echo", "ran");
            awaitWatchdog(lock);
            agent.kill();
        }
        try (AgentProcess again = AgentProcess.startHearsay("c", "127.0.60.1", flags)) {
            assertEquals(0, lock.waitFor(), output());
            assertSays("ran\n", output());
            again.leave();
        }
    }

    private static void signal(String name, long target) throws Exception {
        assertEquals(
                0,
                new ProcessBuilder("bash", "-c", "kill -s " + name + " -- " + target)
                        .start()
                        .waitFor());
    }

    private static ProcessHandle awaitWatchdog(Process lock) {
        Await.until(
                "the watchdog runs",
                Duration.ofMinutes(1),
                () -> lock.children()
                        .anyMatch(child -> child.info().command().orElse("").endsWith("bash")));
        return lock.children().findFirst().orElseThrow();
    }

    private static void assertSays(String part, String output) {
        assertTrue(output.contains(part), output);
    }
}
