package dev.hearsay.agent.cli.lease;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hearsay.net.host.UserLocale;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A command that must not outlive a deadline, with all its children.
 *
 * <p>The command stays in the caller's process group, so that it can use the terminal. Its children are found in two
 * ways: as descendants, and on Linux by a variable that they inherit, which also finds those whose parent has exited.
 *
 * <p>This JVM may itself be killed or stopped. So a watchdog in a shell kills the command when its input ends, or stays
 * silent for longer than the last line allowed. It starts ahead of the command, which then need not wait for it.
 */
final class GuardedProcess implements AutoCloseable {
    private static final String MARK = "HEARSAY_LOCK_ID";

    /** Each line has whole seconds, which old shells need, and the known processes. */
    private static final String WATCHDOG = """
            trap '' HUP INT QUIT TERM TSTP USR1 USR2 ALRM
            read -r seconds && [ "$seconds" != done ] || exit
            while read -r -t "$seconds" next known; do
                [ "$next" = done ] && exit
                seconds=$next pids=$known
            done
            for round in 1 2 3; do
                marked=$(grep -lsF "$1" /proc/[0-9]*/environ | cut -d/ -f3)
                kill -KILL $pids $marked
                pids=
            done
            """;

    /** Listing the descendants reads all of the machine's processes. */
    private static final long LOOK_EVERY_NANOS = 250_000_000;

    private final String id = ProcessHandle.current().pid() + "-" + System.currentTimeMillis() + ".";
    private final String entry = MARK + "=" + id;
    private final MarkedProcesses marked = new MarkedProcesses(entry);
    private final Set<ProcessHandle> family = new LinkedHashSet<>();
    private @Nullable Process watchdog;
    private @Nullable Process process;
    private long lookedAt;
    private boolean signalled;
    private boolean terminatedAny;
    private final SignalRelay relay = new SignalRelay();
    private final Inheritance inheritance;

    /** Whether TERM has reached the whole process group, so that the children need no second one. */
    private volatile boolean groupTerminated;

    GuardedProcess(Inheritance inheritance) {
        this.inheritance = inheritance;
    }

    /** Starts the watchdog, unless it runs. Returns false if there is no bash. */
    boolean startWatchdog() {
        if (watchdog != null && watchdog.isAlive()) {
            return true;
        }
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", WATCHDOG, "hearsay-lock-watchdog", entry)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        // An outer lock must not kill this watchdog before it has done its work.
        builder.environment().keySet().retainAll(List.of("PATH"));
        try {
            watchdog = builder.start();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Does what can be done before the grant. A new JVM is slow at each first call, so this also rehearses the start and the end. */
    synchronized void prepare(List<String> command) {
        relay.prepare();
        builder(command, 0);
        marked.ignoreRunning();
        findAll();
        var _ = anyRuns();
    }

    /** Starts the command, which may run for so long unless {@link #allow} follows. It must be at least a second. */
    synchronized void start(List<String> command, long token, long nanos) throws IOException {
        long began = System.nanoTime();
        tell(Long.toString(TimeUnit.NANOSECONDS.toSeconds(nanos)));
        relay.prepare();
        marked.ignoreRunning();
        process = builder(command, token).start();
        family.add(process.toHandle());
        if (signalled) {
            process.destroy();
        }
        lookedAt = began;
        tellFamily(nanos - (System.nanoTime() - began));
    }

    private ProcessBuilder builder(List<String> command, long token) {
        ProcessBuilder builder = new ProcessBuilder(inheritance.wrap(command)).inheritIO();
        UserLocale.restore(builder.environment());
        builder.environment().put("HEARSAY_LEASE_TOKEN", Long.toString(token));
        builder.environment().put(MARK, id);
        return builder;
    }

    /** Passes a signal on to the command by its name. A second INT or TERM becomes KILL. Any thread. */
    synchronized void passSignal(String signal) {
        boolean stops = process == null || signal.equals("INT") || signal.equals("TERM");
        if (process != null && stops && signalled) {
            process.destroyForcibly();
        } else if (process != null && relay.pass(signal, process.toHandle()) && signal.equals("TERM")) {
            groupTerminated = true;
        }
        signalled |= stops;
    }

    boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Lets the command run for this much longer, unless the call is repeated. It must be at least a second. */
    void allow(long nanos) {
        long now = System.nanoTime();
        if (now - lookedAt >= LOOK_EVERY_NANOS) {
            lookedAt = now;
            findDescendants();
            marked.refresh();
            tellFamily(nanos - (System.nanoTime() - now));
        }
    }

    private void tellFamily(long nanos) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nanos);
        if (seconds > 0) {
            StringBuilder line = new StringBuilder().append(seconds);
            for (ProcessHandle each : family) {
                line.append(' ').append(each.pid());
            }
            tell(line.toString());
        }
    }

    /** Waits for the command to exit, at most so long. */
    void await(long millis) throws IOException {
        try {
            if (process != null) {
                process.waitFor(millis, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Sends TERM to what still runs. */
    void terminate() {
        findAll();
        terminatedAny = !family.isEmpty();
        if (!isAlive() && !family.isEmpty()) {
            // The signal that has ended the command may still be on its way through this JVM.
            LockSupport.parkNanos(100_000_000);
        }
        if (!groupTerminated) {
            family.forEach(ProcessHandle::destroy);
        }
    }

    /** Returns whether the command or any of its children runs. */
    boolean anyRuns() {
        return family.stream().anyMatch(GuardedProcess::runs);
    }

    /** Sends KILL to what still runs, and returns the command's exit code. */
    int kill() throws IOException {
        if (terminatedAny) {
            findAll();
        }
        // Again, because one of them may have started another meanwhile.
        for (int round = 0; round < 3 && !family.isEmpty(); round++) {
            findDescendants();
            family.forEach(ProcessHandle::destroyForcibly);
            findAll();
        }
        await(1000);
        return process == null || process.isAlive() ? 1 : process.exitValue();
    }

    private void findDescendants() {
        family.removeIf(each -> !runs(each));
        List<ProcessHandle> roots = family.stream()
                .filter(each -> !each.parent().map(family::contains).orElse(false))
                .toList();
        roots.forEach(root -> root.descendants().forEach(family::add));
    }

    private void findAll() {
        findDescendants();
        family.addAll(marked.find());
    }

    /** The JDK takes a zombie for alive, and in a container nobody may reap it. */
    private static boolean runs(ProcessHandle process) {
        return process.isAlive()
                && !MarkedProcesses.read(Long.toString(process.pid()), "status").contains("\nState:\tZ");
    }

    private void tell(String line) {
        try {
            if (watchdog != null) {
                watchdog.getOutputStream().write(line.concat("\n").getBytes(ISO_8859_1));
                watchdog.getOutputStream().flush();
            }
        } catch (IOException gone) {
            // It has killed the command, or somebody has killed it.
        }
    }

    /** Dismisses the watchdog. If the command was not ended, the watchdog kills it. */
    @Override
    public synchronized void close() throws IOException {
        relay.close();
        if (!isAlive()) {
            tell("done");
        }
        try {
            if (watchdog != null) {
                watchdog.getOutputStream().close();
            }
        } catch (IOException gone) {
            // It has exited before the last line. That must not replace the command's exit code.
        }
    }
}
