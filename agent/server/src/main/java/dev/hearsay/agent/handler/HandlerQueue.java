package dev.hearsay.agent.handler;

import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import dev.hearsay.node.text.Durations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One handler. It runs its script for one event after the other, in order. Up to {@value #MAX_WAITING} events wait
 * while it is busy. Beyond that the oldest is dropped, counted and reported, because newer events say more about the
 * present. Thread-safe.
 */
final class HandlerQueue {
    /** How many events wait for a slow script. */
    static final int MAX_WAITING = 1024;
    /** A script that runs longer is reported (Serf's {@code warnSlow}). */
    private static final Duration SLOW = Duration.ofSeconds(1);

    /** The shell's exit codes for a program that it cannot start. */
    private static final int NOT_EXECUTABLE = 126;

    private static final int NOT_FOUND = 127;

    private static final Logger LOG = LoggerFactory.getLogger(HandlerQueue.class);

    private final String script;
    private final Executor pool;
    private final Supplier<Self> self;
    private final Supplier<Duration> timeout;
    private final HandlerFigures figures;
    private final ConditionList conditions;
    private final Queue<Run> waiting = new ArrayDeque<>();
    private boolean busy;
    private long dropped;

    private record Run(HandlerEvent event, Runnable onEnd) {}

    /** The node that scripts run for, with its current tags, and its token or an empty text. */
    record Self(String name, Map<String, String> tags, String token) {}

    HandlerQueue(
            String script,
            Executor pool,
            Supplier<Self> self,
            Supplier<Duration> timeout,
            HandlerFigures figures,
            ConditionList conditions) {
        this.conditions = conditions;
        this.script = script;
        this.pool = pool;
        this.self = self;
        this.timeout = timeout;
        this.figures = figures;
    }

    /** Queues the event for the script, and returns at once. */
    void offer(HandlerEvent event) {
        offer(event, () -> {});
    }

    /** Also runs the action when the script has ended. */
    synchronized void offer(HandlerEvent event, Runnable onEnd) {
        if (waiting.size() == MAX_WAITING) {
            Run oldest = waiting.remove();
            oldest.onEnd().run();
            dropped++;
            figures.dropped.incrementAndGet();
            conditions.observeQuietly(
                    ConditionKind.HANDLER_OVERRUN,
                    "a handler is too slow, and has lost a " + oldest.event().kind() + " event",
                    "make the script that the agent's log names faster, or give it fewer events. Then repeat the work that it has missed");
        }
        waiting.add(new Run(event, onEnd));
        next();
    }

    /** Reports the events that will not be handled, because the agent stops. */
    synchronized void onStop() {
        if (!waiting.isEmpty()) {
            LOG.warn("The agent is stopping: script '{}' may miss {} waiting events", script, waiting.size());
        }
    }

    private synchronized void next() {
        if (!busy && !waiting.isEmpty()) {
            try {
                pool.execute(this::runOne);
                busy = true;
            } catch (RejectedExecutionException e) {
                LOG.debug("the agent is stopping: script '{}' is not run", script);
            }
        }
    }

    private void runOne() {
        Run due;
        long lost;
        synchronized (this) {
            due = waiting.remove();
            lost = dropped;
            dropped = 0;
        }
        if (lost > 0) {
            LOG.warn("Script '{}' is too slow: {} events were dropped for it", script, lost);
        }
        try {
            run(due.event());
        } catch (IOException e) {
            figures.failed.incrementAndGet();
            LOG.error("Error invoking script '{}': {}", script, e.getMessage());
            onNotStarted(due.event(), String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            due.onEnd().run();
            synchronized (this) {
                busy = false;
                next();
            }
        }
    }

    private void run(HandlerEvent event) throws IOException, InterruptedException {
        figures.runs.incrementAndGet();
        ScriptRun run = new ScriptRun(script, environment(self.get(), event), event.input());
        Duration limit = timeout.get();
        ScriptRun.Ended ended = run.run(
                limit, SLOW, () -> LOG.warn("Script '{}' slow, execution exceeding {}", script, Durations.text(SLOW)));
        byte[] output = run.output();
        if (run.outputBytes() > output.length) {
            LOG.warn(
                    "Script '{}' generated {} bytes of output, truncated to {}",
                    script,
                    run.outputBytes(),
                    output.length);
        }
        String text = new String(output, StandardCharsets.UTF_8);
        LOG.debug("Event '{}' script output: {}", event.kind(), text.stripTrailing());
        if (ended.killed()) {
            figures.killed.incrementAndGet();
            LOG.error("Error invoking script '{}': killed after {}", script, Durations.text(limit));
            conditions.observeQuietly(
                    ConditionKind.HANDLER_OVERRUN,
                    "a handler of a " + event.kind() + " event was killed after " + Durations.text(limit),
                    "make the script that the agent's log names faster, or raise -handler-timeout. Then repeat the work that it has missed");
        } else if (ended.exitCode() != 0) {
            figures.failed.incrementAndGet();
            LOG.error("Error invoking script '{}': exit status {}{}", script, ended.exitCode(), lastLine(text));
            if (ended.exitCode() == NOT_EXECUTABLE || ended.exitCode() == NOT_FOUND) {
                onNotStarted(event, "exit status " + ended.exitCode());
            }
        } else if (event instanceof HandlerEvent.Query asked && output.length > 0) {
            respond(asked, output);
        }
    }

    /** Every member can read a condition, so it does not quote the script. */
    private void onNotStarted(HandlerEvent event, String cause) {
        conditions.observeQuietly(
                ConditionKind.EXEC_FAILING,
                "cannot start a handler of a " + event.kind() + " event: " + cause,
                "check the path and permissions of the script that the agent's log names, and the limits on processes and memory");
    }

    private static void respond(HandlerEvent.Query asked, byte[] output) {
        var _ = asked.query().respond(output).whenComplete((ok, error) -> {
            if (error != null) {
                LOG.warn("Failed to respond to query '{}': {}", asked, error.getMessage());
            }
        });
    }

    /** Returns the output's last line for an error message. A shell that finds no program says so there. */
    private static String lastLine(String output) {
        String text = output.strip();
        return text.isEmpty() ? "" : ": " + text.substring(text.lastIndexOf('\n') + 1);
    }

    private static Map<String, String> environment(Self self, HandlerEvent event) {
        Map<String, String> environment = new HashMap<>();
        environment.put("SERF_EVENT", event.kind());
        environment.put("SERF_SELF_NAME", self.name());
        environment.put("SERF_SELF_ROLE", self.tags().getOrDefault("role", ""));
        self.tags().forEach((key, value) -> environment.put("SERF_TAG_" + variable(key), value));
        if (!self.token().isEmpty()) {
            environment.put("SERF_RPC_AUTH", self.token());
        }
        environment.putAll(event.environment());
        return environment;
    }

    /** Converts a tag's name to one that shells can read: capitals, digits and underscores, one for each character. */
    static String variable(String tag) {
        StringBuilder name = new StringBuilder(tag.length());
        tag.codePoints()
                .map(Character::toUpperCase)
                .forEach(c ->
                        name.append((c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ? (char) c : '_'));
        return name.toString();
    }
}
