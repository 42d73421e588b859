package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.net.Await;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Serf's rules about which signal leaves, and the exit codes. */
class LifecycleTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final FakeCluster cluster = FakeCluster.captured();
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
    private CurrentSettings settings = new CurrentSettings(settings(Map.of()));

    @Test
    void anInterruptLeavesAndExitsWith0() {
        Lifecycle lifecycle = lifecycle(false, false);
        lifecycle.interrupted();
        assertEquals(0, lifecycle.end(cluster, TIMEOUT));
        assertEquals(List.of("leave"), cluster.done);
        assertTrue(said().contains("==> Caught signal: interrupt"), said());
    }

    @Test
    void anInterruptThatIsToldNotToStopsWith1() {
        Lifecycle lifecycle = lifecycle(false, true);
        lifecycle.interrupted();
        assertEquals(1, lifecycle.end(cluster, TIMEOUT));
        assertEquals(List.of(), cluster.done);
    }

    @Test
    void aTerminationStopsWithoutAWordWith1() {
        Lifecycle lifecycle = lifecycle(false, false);
        lifecycle.terminated();
        assertEquals(1, lifecycle.end(cluster, TIMEOUT));
        assertEquals(List.of(), cluster.done);
    }

    @Test
    void anAgentThatStopsWithoutLeavingSaysThatItWillBeBackUnlessItHasFailed() {
        Lifecycle stops = restarting();
        stops.terminated();
        assertEquals(1, stops.end(cluster, TIMEOUT));
        assertEquals(List.of("back within PT1M"), cluster.done);
        Lifecycle fails = restarting();
        fails.failed("broken");
        assertEquals(1, fails.end(cluster, TIMEOUT));
        assertEquals(1, cluster.done.size(), "it may not be back");
    }

    @Test
    void aSecondSignalEndsThatToo() {
        cluster.left = new CompletableFuture<>();
        Lifecycle lifecycle = restarting();
        lifecycle.terminated();
        lifecycle.terminated();
        assertEquals(1, lifecycle.end(cluster, Duration.ofHours(1)));
    }

    @Test
    void aTerminationThatIsToldToLeavesAndExitsWith0() {
        Lifecycle lifecycle = lifecycle(true, false);
        lifecycle.terminated();
        assertEquals(0, lifecycle.end(cluster, TIMEOUT));
        assertEquals(List.of("leave"), cluster.done);
    }

    @Test
    void otherSettingsCountFromTheReloadOn() {
        Lifecycle lifecycle = lifecycle(false, false);
        settings.reload(settings(Map.of(Setting.LEAVE_ON_TERMINATE, "true")));
        lifecycle.terminated();
        assertEquals(0, lifecycle.end(cluster, TIMEOUT));
    }

    @Test
    void aSecondSignalEndsALeaveThatTakesTooLong() {
        cluster.left = new CompletableFuture<>();
        Lifecycle lifecycle = lifecycle(false, false);
        lifecycle.interrupted();
        lifecycle.terminated();
        assertEquals(1, lifecycle.end(cluster, TIMEOUT));
        assertTrue(said().contains("Second signal"), said());
    }

    @Test
    void aSignalIsTheEndOfReadinessAtOnceAndTheFirstOneAfterItEndsTheDrain() throws Exception {
        Lifecycle lifecycle = draining(true);
        lifecycle.terminated();
        assertTrue(lifecycle.ending());
        CompletableFuture<Integer> code = CompletableFuture.supplyAsync(() -> lifecycle.end(cluster, TIMEOUT));
        Await.until("it drains", TIMEOUT, () -> said().contains("draining for 3600s"));
        assertEquals(List.of(), cluster.done, "still a member");
        lifecycle.terminated();
        assertEquals(0, code.get(30, TimeUnit.SECONDS));
        assertEquals(List.of("leave"), cluster.done);
    }

    @Test
    void afterTheDrainASignalEndsTheLeaveAsEver() throws Exception {
        cluster.left = new CompletableFuture<>();
        Lifecycle lifecycle = draining(true);
        lifecycle.terminated();
        lifecycle.terminated();
        lifecycle.terminated();
        assertEquals(1, lifecycle.end(cluster, TIMEOUT));
        assertTrue(said().contains("Second signal"), said());
    }

    @Test
    void aCommandToLeaveEndsTheDrain() {
        Lifecycle lifecycle = draining(false);
        lifecycle.terminated();
        lifecycle.left();
        assertEquals(1, lifecycle.end(cluster, TIMEOUT));
    }

    @Test
    void whatIsNoSignalDoesNotDrain() {
        Lifecycle lifecycle = draining(true);
        lifecycle.left();
        assertEquals(0, lifecycle.end(cluster, TIMEOUT));
        assertEquals("", said());
    }

    @Test
    void aLeaveGoesOnPastItsBoundWhileTheNodeHandsOverWrites() {
        cluster.left = new CompletableFuture<>();
        Lifecycle lifecycle = lifecycle(false, false);
        lifecycle.interrupted();
        CompletableFuture<Integer> code = CompletableFuture.supplyAsync(() -> lifecycle.end(cluster, Duration.ZERO));
        Await.until("the bound has passed", Duration.ofSeconds(30), () -> said().contains("Still handing over"));
        cluster.left.complete(null);
        assertEquals(0, code.join());
    }

    @Test
    void aLeaveOfANodeThatIsStuckIsGivenUp() {
        cluster.stuck = true;
        cluster.left = new CompletableFuture<>();
        Lifecycle lifecycle = lifecycle(false, false);
        lifecycle.interrupted();
        assertEquals(1, lifecycle.end(cluster, Duration.ZERO));
        assertTrue(said().contains("Could not leave gracefully: timed out"), said());
    }

    @Test
    void aLostNameIsTheEndUnlessToldOtherwise() {
        Lifecycle keeps = lifecycle(Map.of(Setting.DISABLE_NAME_RESOLUTION, "true"));
        keeps.nameLost("gone");
        assertFalse(keeps.ending());
        Lifecycle ends = lifecycle(false, false);
        ends.nameLost("the name is somebody else's");
        assertEquals(1, ends.end(cluster, TIMEOUT));
        assertEquals(List.of(), cluster.done);
        assertTrue(said().contains("==> the name is somebody else's"), said());
    }

    @Test
    void aCommandThatHasLeftExitsWith0AndTheFirstReasonCounts() {
        Lifecycle lifecycle = lifecycle(false, false);
        lifecycle.left();
        lifecycle.failed("later");
        assertEquals(0, lifecycle.end(cluster, TIMEOUT));
        assertEquals("", said());
    }

    private Lifecycle lifecycle(boolean leaveOnTerminate, boolean skipLeaveOnInterrupt) {
        return lifecycle(Map.of(
                Setting.LEAVE_ON_TERMINATE,
                String.valueOf(leaveOnTerminate),
                Setting.SKIP_LEAVE_ON_INTERRUPT,
                String.valueOf(skipLeaveOnInterrupt)));
    }

    /** One that will be back within a minute. */
    private Lifecycle restarting() {
        return lifecycle(Map.of(Setting.RESTART_TIME, "1m"));
    }

    /** One that goes on for an hour after a signal. */
    private Lifecycle draining(boolean leaveOnTerminate) {
        return lifecycle(Map.of(Setting.LEAVE_ON_TERMINATE, String.valueOf(leaveOnTerminate), Setting.DRAIN, "1h"));
    }

    private Lifecycle lifecycle(Map<Setting, String> flags) {
        settings = new CurrentSettings(settings(flags));
        return new Lifecycle(settings, out, out);
    }

    /** What those flags come to, without a word about a restart unless they say so. */
    private static AgentSettings settings(Map<Setting, String> flags) {
        Map<Setting, List<String>> all = new EnumMap<>(Setting.class);
        all.put(Setting.RESTART_TIME, List.of("0s"));
        flags.forEach((setting, text) -> all.put(setting, List.of(text)));
        try {
            return new ConfigSource(List.of(), all).read();
        } catch (ConfigException e) {
            throw new AssertionError(e);
        }
    }

    private String said() {
        return said.toString(StandardCharsets.UTF_8);
    }
}
