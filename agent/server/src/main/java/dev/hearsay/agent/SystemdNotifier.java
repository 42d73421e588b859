package dev.hearsay.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells systemd that the start is complete, and why the agent is not ready (see {@code sd_notify(3)}). Java has no Unix
 * datagram sockets, so the program {@code systemd-notify} sends the messages, and the unit needs {@code NotifyAccess=all}.
 * {@link JoinGate#completesStart} decides. If it never does, systemd's timeout stops a wrong rollout at its first host.
 */
final class SystemdNotifier implements AutoCloseable {
    private static final long POLL_MILLIS = 100;

    /** How often a start that makes progress asks for more time. It asks for three times as much. */
    private static final Duration EXTENSION = Duration.ofSeconds(20);

    /** A seed has this long to answer, so a shorter wait could end before its refusal arrives. */
    private static final Duration SHORTEST_WAIT = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);

    private final JoinGate gate;
    private final Duration wait;
    private final Thread thread = DaemonThreads.named("systemd-notify").newThread(this::run);

    SystemdNotifier(JoinGate gate, Duration wait) {
        this.gate = gate;
        this.wait = Collections.max(List.of(wait, SHORTEST_WAIT));
    }

    /** Begins to report, if systemd listens. */
    void start() {
        if (System.getenv("NOTIFY_SOCKET") != null) {
            thread.start();
        }
    }

    private void run() {
        try {
            if (!awaitStart()) {
                return;
            }
            String told = gate.notReady(true);
            send("READY=1", status(told));
            while (!told.isEmpty()) {
                Thread.sleep(10 * POLL_MILLIS);
                String reason = gate.notReady(true);
                if (!reason.equals(told)) {
                    told = reason;
                    send(status(told));
                }
            }
        } catch (IOException e) {
            LOG.warn("Failed to notify systemd, so a unit with Type=notify will time out: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false if the agent stops before its start is complete. */
    private boolean awaitStart() throws IOException, InterruptedException {
        long began = System.nanoTime();
        long extendAt = began;
        String told = "";
        for (long now = began; !gate.completesStart(now - began >= wait.toNanos()); now = System.nanoTime()) {
            String reason = gate.notReady(true);
            if (gate.isStopping()) {
                return false;
            }
            if (!gate.isShutOut() && now - extendAt >= 0) {
                extendAt = now + EXTENSION.toNanos();
                send("EXTEND_TIMEOUT_USEC=" + 3 * TimeUnit.MICROSECONDS.convert(EXTENSION));
            }
            if (!reason.equals(told)) {
                told = reason;
                send(status(told));
            }
            Thread.sleep(POLL_MILLIS);
        }
        return true;
    }

    private static String status(String notReady) {
        return "STATUS=" + (notReady.isEmpty() ? "Ready" : "Not ready: " + PlainText.line(notReady));
    }

    private static void send(String... assignments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("systemd-notify"));
        command.addAll(List.of(assignments));
        int code = new ProcessBuilder(command).inheritIO().start().waitFor();
        if (code != 0) {
            LOG.warn("systemd-notify has exited with {}, so systemd may have missed {}", code, assignments[0]);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
