package dev.hearsay.agent.handler;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.net.Await;
import dev.hearsay.net.host.UserLocale;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** What scripts may do to an agent, and what not. */
class ScriptRunTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    private final AtomicInteger slow = new AtomicInteger();

    @Test
    void aScriptHasItsInputItsEnvironmentAndAnExitCode() throws Exception {
        ScriptRun run = new ScriptRun(
                "cat; echo \"$SERF_EVENT $MORE\" >&2; exit 3",
                Map.of("SERF_EVENT", "user", "MORE", "more"),
                bytes("in\n"));
        assertEquals(new ScriptRun.Ended(3, false), run(run, LONG));
        assertEquals("in\nuser more\n", text(run));
        assertEquals(0, slow.get());
    }

    @Test
    @EnabledIfSystemProperty(
            named = "native.encoding",
            matches = "UTF-8",
            disabledReason = "Java encodes the environment by the locale, which the launcher sets to UTF-8")
    void aScriptsEnvironmentKeepsLettersBeyondAscii() throws Exception {
        ScriptRun run = new ScriptRun("cat; echo \"$MORE\"", Map.of("MORE", "größe"), bytes("in\n"));
        assertEquals(new ScriptRun.Ended(0, false), run(run, LONG));
        assertEquals("in\ngröße\n", text(run));
    }

    @Test
    void aScriptHasTheUsersLocaleAndNotTheLaunchers() {
        Map<String, String> environment = new HashMap<>(Map.of("LC_ALL", "C.UTF-8"));
        UserLocale.restore(environment, null);
        assertEquals(Map.of("LC_ALL", "C.UTF-8"), environment, "the launcher has changed nothing");
        UserLocale.restore(environment, "de_DE");
        assertEquals(Map.of("LC_ALL", "de_DE"), environment);
        UserLocale.restore(environment, "");
        assertEquals(Map.of(), environment);
    }

    @Test
    void aScriptThatHangsIsKilledWithItsChildrenAndReportedAsSlow() throws Exception {
        Path pids = folder.resolve("pids");
        // A child, and a child of a child; both outlive a shell that is killed alone.
        ScriptRun run = hanging("sleep 600 & echo $! >> " + pids + "; sh -c 'sleep 600 & echo $! >> " + pids
                + "; touch $READY; wait' & wait");
        assertTrue(run(run, LONG).killed());
        assertEquals(1, slow.get());
        for (String pid : Files.readAllLines(pids)) {
            Await.until(
                    pid + " is gone",
                    LONG,
                    () -> ProcessHandle.of(Long.parseLong(pid))
                            .filter(ProcessHandle::isAlive)
                            .isEmpty());
        }
        assertEquals(2, Files.readAllLines(pids).size());
    }

    @Test
    void aScriptThatIgnoresPoliteSignalsIsKilledAllTheSame() throws Exception {
        assertTrue(run(hanging("trap '' TERM INT HUP; touch $READY; while :; do sleep 1; done"), LONG)
                .killed());
    }

    @Test
    void ofAFloodTheLastBytesAreKeptAndTheScriptIsStopped() throws Exception {
        ScriptRun run = hanging("yes | head -c 100000; touch $READY; exec yes");
        assertTrue(run(run, LONG).killed());
        assertEquals(ScriptRun.OUTPUT_BYTES, run.output().length);
        assertTrue(run.outputBytes() > ScriptRun.OUTPUT_BYTES, () -> run.outputBytes() + " bytes");
    }

    @Test
    void moreOutputThanIsKeptLosesItsBeginning() throws Exception {
        ScriptRun run = script("head -c 100000 /dev/zero | tr '\\0' a; printf the-end");
        assertEquals(0, run(run, LONG).exitCode());
        assertEquals(100_007, run.outputBytes());
        assertTrue(text(run).startsWith("aaa") && text(run).endsWith("aathe-end"));
        assertEquals(ScriptRun.OUTPUT_BYTES, run.output().length);
    }

    @Test
    void aScriptThatDoesNotExistIsReportedByTheShell() throws Exception {
        ScriptRun run = script("/no/such/script");
        assertEquals(127, run(run, LONG).exitCode());
        assertTrue(text(run).contains("/no/such/script"), text(run));
    }

    @Test
    void aLongInputArrivesWholeAndNobodyWaitsForAScriptThatDoesNotReadIt() throws Exception {
        byte[] input = new byte[1 << 20];
        ScriptRun reads = new ScriptRun("wc -c", Map.of(), input);
        run(reads, LONG);
        assertEquals(input.length, Integer.parseInt(text(reads).strip()));
        ScriptRun doesNot = new ScriptRun("exit 0", Map.of(), input);
        assertEquals(new ScriptRun.Ended(0, false), run(doesNot, LONG));
    }

    @Test
    void whatAScriptLeavesInTheBackgroundIsNeitherWaitedForNorKilled() throws Exception {
        ScriptRun run = script("sleep 600 & echo $!");
        assertFalse(run(run, LONG).killed());
        ProcessHandle child =
                ProcessHandle.of(Long.parseLong(text(run).strip())).orElseThrow();
        assertTrue(child.isAlive());
        child.destroyForcibly();
    }

    @Test
    void binaryOutputIsKeptAsItIs() throws Exception {
        ScriptRun run = script("printf '\\000\\377\\n'");
        run(run, LONG);
        assertArrayEquals(new byte[] {0, -1, '\n'}, run.output());
    }

    @Test
    void whatNoEnvironmentCanHoldIsAnErrorThatSaysSo() {
        ScriptRun run = new ScriptRun("true", Map.of("SERF_TAG_X", "a\0b"), new byte[0]);
        assertTrue(assertThrows(IOException.class, () -> run(run, LONG))
                .getMessage()
                .contains("environment"));
    }

    private ScriptRun.Ended run(ScriptRun run, Duration timeout) throws IOException, InterruptedException {
        return run.run(timeout, timeout.dividedBy(2), slow::incrementAndGet);
    }

    /** The clock stands still until the script creates {@code $READY}. Then each reading takes a tenth of the timeout. */
    private ScriptRun hanging(String script) {
        Path ready = folder.resolve("ready");
        AtomicLong now = new AtomicLong();
        return new ScriptRun(
                script,
                Map.of("READY", ready.toString()),
                new byte[0],
                () -> now.addAndGet(Files.exists(ready) ? LONG.toNanos() / 10 : 0));
    }

    private static ScriptRun script(String script) {
        return new ScriptRun(script, Map.of(), new byte[0]);
    }

    private static String text(ScriptRun run) {
        return new String(run.output(), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
