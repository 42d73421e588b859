package dev.hearsay.agent.cli.lease;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.Signals;
import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.command.ClientCommand;
import dev.hearsay.agent.rpc.LeaseClient;
import dev.hearsay.agent.rpc.LeaseClient.Poll;
import dev.hearsay.agent.rpc.LeaseClient.State;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.api.lease.Leases;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code hearsay lock}. One thread talks to the agent, and may hang with it. The main thread only watches the clock, so
 * the command ends in time whatever the agent does.
 */
@Command(
        name = "lock",
        sortOptions = false,
        customSynopsis = "hearsay lock [options] NAME -- COMMAND...",
        description = {
            "",
            "Waits for the lease NAME, and runs the command while the agent holds it. A lease never has two holders. It "
                    + "needs agents with -voters.",
            "",
            "The command gets the fencing token in HEARSAY_LEASE_TOKEN. If the lease cannot be renewed or the agent "
                    + "hangs, the command and its children get SIGTERM, and then SIGKILL, before anybody else can "
                    + "have the lease. Children that outlive the command are ended in the same way.",
            "",
            "HUP, INT, TERM, USR1, USR2 and ALRM are passed on. A second INT or TERM kills the command. QUIT reaches it only through the process group.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay lock scheduler -- ./scheduler --port 8080",
            "  hearsay lock -at-least=23h mail -- ./send-daily-mail",
            "  hearsay lock -try backup -- sh -c 'pg_dump shop > shop-$HEARSAY_LEASE_TOKEN.sql'",
            "",
            "Exits with the command's code, or with 75 if -try, -at-least or -timeout gave up, 76 if the lease was lost, 127 if the "
                    + "command cannot start, and 1 for other errors."
        })
public final class LockCommand extends ClientCommand {
    /** {@code EX_TEMPFAIL} of sysexits.h. */
    private static final int NOT_ACQUIRED = 75;

    private static final int LOST = 76;
    private static final int CANNOT_START = 127;

    /** The errors of an agent that is stopping or starting. The protocol has only texts. */
    private static final Pattern RESTARTING =
            Pattern.compile("(is closed|has left the cluster|is shutting down|try again)$");

    private static final long RECONNECT_NANOS = 500_000_000;

    /** Between KILL and the lease's end, for a busy machine. */
    private static final long MARGIN_NANOS = 500_000_000;

    private static final long TICK_MILLIS = 50;

    /** How long a wait lasts before the command says why. */
    private static final long EXPLAIN_AFTER_NANOS = 2_000_000_000;

    @Option(
            names = "-claim",
            description =
                    "Takes a claim instead, which needs no voters, but has a holder on each side of a network partition.")
    private boolean claimFlag;

    @Option(names = "-try", description = "Gives up if the name has a holder.")
    private boolean tryFlag;

    @Option(names = "-timeout", paramLabel = "TIME", description = "Gives up after this time. Default: never.")
    private String timeoutFlag = "";

    @Option(
            names = "-at-least",
            paramLabel = "TIME",
            description = "Gives up if a run with this flag began less than its TIME ago, on any host. Implies -try.")
    private String atLeastFlag = "";

    @Option(
            names = "-term",
            paramLabel = "TIME",
            description =
                    "The lease's term, up to the agent's -max-lease-term. A longer one outlasts longer cuts, and moves later after a crash. Default: 5s.")
    private String termFlag = "";

    @Option(
            names = "-grace",
            paramLabel = "TIME",
            description =
                    "The time between SIGTERM and SIGKILL. If renewals fail, it is at most a fifth of the term. Default: 10s.")
    private String graceFlag = "";

    @Parameters(
            arity = "0..*",
            hideParamSyntax = true,
            paramLabel = "NAME -- COMMAND...",
            description = "The name, and a program with its arguments. No shell reads them.")
    private final List<String> words = new ArrayList<>();

    private long timeoutNanos = Long.MAX_VALUE;
    private long atLeastNanos;
    private long termNanos;
    private long graceNanos;

    /** Completes when the wait is over: with the exit code if a signal has ended it. */
    private final CompletableFuture<@Nullable Integer> decided = new CompletableFuture<>();

    private volatile @Nullable LeaseClient connection;
    private volatile @Nullable Promise promise;
    private volatile @Nullable String problem;
    private volatile boolean taken;
    private boolean released;
    private volatile String whyWaiting = "";

    /** Until when the agent holds the name. The monotonic clock may stop while the machine sleeps. */
    private record Promise(long token, long untilNanos, long untilMillis) {
        long nanosLeft() {
            return Math.min(untilNanos - System.nanoTime(), (untilMillis - System.currentTimeMillis()) * 1_000_000);
        }
    }

    public LockCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    protected void check() throws UsageException {
        if (words.size() < 2) {
            throw new UsageException("give a name and a command, as in: lock backup -- ./backup.sh");
        }
        if (claimFlag && !termFlag.isEmpty()) {
            throw new UsageException("a claim has no term: leave out -claim or -term");
        }
        timeoutNanos = nanos("-timeout", timeoutFlag, Long.MAX_VALUE);
        atLeastNanos = nanos("-at-least", atLeastFlag, 0);
        termNanos = nanos("-term", termFlag, Leases.TERM.toNanos());
        graceNanos = nanos("-grace", graceFlag, TimeUnit.SECONDS.toNanos(10));
        tryFlag |= atLeastNanos > 0;
    }

    private static long nanos(String flag, String text, long otherwise) throws UsageException {
        return text.isEmpty() ? otherwise : TimeUnit.NANOSECONDS.convert(FlagValues.duration(flag, text));
    }

    @Override
    protected String doing() {
        return "taking " + what();
    }

    private String what() {
        return "the " + (claimFlag ? "claim" : "lease") + " '" + PlainText.line(words.get(0)) + "'";
    }

    @Override
    protected int run(RpcClient agent) throws IOException {
        // Before the request, which would turn the other hosts away and start the cooldown.
        Optional<String> obstacle = atLeastNanos > 0 ? Programs.obstacle(words.get(1)) : Optional.empty();
        if (obstacle.isPresent()) {
            err.println(PlainText.line("Error: Cannot run program \"" + words.get(1) + "\": " + obstacle.get()));
            return CANNOT_START;
        }
        DaemonThreads.start("lock", () -> followAgents(agent));
        var _ = decided.completeOnTimeout(null, timeoutNanos, TimeUnit.NANOSECONDS);
        // All that can be prepared is, while another may still hold the name.
        try (GuardedProcess process = new GuardedProcess(Inheritance.ofThisProcess())) {
            SignalRelay.EXIT_CODES.forEach((signal, code) -> Signals.on(signal, () -> {
                process.passSignal(signal);
                decided.complete(code);
            }));
            process.startWatchdog();
            process.prepare(words.subList(1, words.size()));
            Integer signalled = decided.join();
            Promise granted = promise;
            if (signalled != null) {
                return signalled;
            }
            return granted == null ? giveUp() : supervise(process, granted);
        } finally {
            release();
        }
    }

    private void release() {
        try {
            LeaseClient leases = connection;
            if (leases != null && !released) {
                released = true;
                leases.release();
            }
        } catch (IOException gone) {
            // The lease runs out by itself.
        }
    }

    private int giveUp() throws IOException {
        if (problem != null) {
            throw new IOException(problem);
        }
        String held = atLeastNanos > 0 ? " has a holder, or the -at-least of an earlier run lasts" : " has a holder";
        String why = taken ? held : " was not granted within " + timeoutFlag + whyWaiting;
        err.println("Not running the command: " + what() + why);
        return NOT_ACQUIRED;
    }

    /** Follows the agent, and its later processes for as long as this is a standby. */
    private void followAgents(RpcClient first) {
        try {
            follow(first);
        } catch (IOException | RpcException | RuntimeException e) {
            if (waitsOnAfter(e)) {
                err.println("Waiting for " + what() + whyWaiting);
            }
        }
        while (!taken && problem == null && !decided.isDone()) {
            LockSupport.parkNanos(RECONNECT_NANOS);
            try (RpcClient next = connect(address())) {
                follow(next);
            } catch (IOException | RpcException | UsageException | RuntimeException e) {
                waitsOnAfter(e);
            }
        }
        decided.complete(null);
    }

    /** Notes a failure, and returns whether it is worth waiting for the agent's return. */
    private boolean waitsOnAfter(Exception failure) {
        String reason = PlainText.line(String.valueOf(failure.getMessage()));
        boolean restarts = failure instanceof IOException
                || failure instanceof UsageException
                || RESTARTING.matcher(reason).find();
        if (restarts && !tryFlag && !decided.isDone()) {
            whyWaiting = ": the agent is unavailable (" + reason + ")";
            return true;
        }
        problem = reason;
        return false;
    }

    /** Asks for the name, and keeps the {@link #promise} current. */
    private void follow(RpcClient agent) throws IOException, RpcException {
        LeaseClient leases = new LeaseClient(agent);
        connection = leases;
        leases.acquire(words.get(0), claimFlag, tryFlag, termNanos, atLeastNanos);
        whyWaiting = "";
        long began = System.nanoTime();
        boolean explained = claimFlag || tryFlag;
        while (!taken && problem == null) {
            long sentNanos = System.nanoTime();
            long sentMillis = System.currentTimeMillis();
            Poll poll = leases.poll();
            if (poll.state() == State.HELD) {
                Duration left = poll.remaining();
                promise = new Promise(poll.token(), sentNanos + left.toNanos(), sentMillis + left.toMillis());
                decided.complete(null);
            } else if (poll.state() == State.LOST) {
                problem = claimFlag ? "another member holds it, or the agent leaves" : "the agent has lost it";
            } else if (poll.state() == State.TAKEN) {
                taken = true;
            } else if (!explained && sentNanos - began > EXPLAIN_AFTER_NANOS) {
                explained = true;
                explain(leases);
            }
        }
    }

    /** Waiting for a holder is this command's job. Waiting for voters is worth a line. */
    private void explain(LeaseClient leases) throws IOException, RpcException {
        String reason = leases.problem();
        if (!reason.isEmpty()) {
            whyWaiting = ": " + PlainText.line(reason);
            err.println("Waiting for " + what() + whyWaiting);
        }
    }

    private int supervise(GuardedProcess process, Promise first) throws IOException {
        // Again, in case somebody has killed it during a long wait.
        if (!process.startWatchdog()) {
            err.println("Warning: there is no bash, so the command will run on if this process is killed or stopped");
        }
        if (!safe()) {
            err.println("Error: " + what() + " ended before the command could start");
            return LOST;
        }
        try {
            process.start(words.subList(1, words.size()), first.token(), nanosLeft() - MARGIN_NANOS / 2);
        } catch (IOException e) {
            err.println("Error: " + PlainText.line(String.valueOf(e.getMessage())));
            return CANNOT_START;
        }
        while (process.isAlive() && safe()) {
            process.allow(nanosLeft() - MARGIN_NANOS / 2);
            process.await(TICK_MILLIS);
        }
        // If this process was stopped, the watchdog has ended the command.
        boolean lost = process.isAlive() || nanosLeft() < reserveNanos();
        if (lost) {
            String why = problem != null ? problem : "it has not been renewed in time";
            err.println("Error: ending the command, because " + what() + " is not safe any more: " + why);
        }
        long began = System.nanoTime();
        process.terminate();
        while (process.anyRuns()
                && nanosLeft() > MARGIN_NANOS
                && System.nanoTime() - began < (problem == null ? graceNanos : shortGraceNanos())) {
            if (nanosLeft() > TimeUnit.SECONDS.toNanos(1) + MARGIN_NANOS) {
                process.allow(nanosLeft() - MARGIN_NANOS / 2);
            }
            LockSupport.parkNanos(10_000_000);
        }
        int code = process.kill();
        // The next holder need not wait for the watchdog's dismissal.
        release();
        return lost ? LOST : code;
    }

    /** Returns whether there is still time to end the command in order. */
    private boolean safe() {
        return problem == null && nanosLeft() > reserveNanos();
    }

    /** The grace when the lease is running out. */
    private long shortGraceNanos() {
        return Math.min(graceNanos, termNanos / 5);
    }

    /** The time that ending the command needs. The watchdog counts in whole seconds. */
    private long reserveNanos() {
        return Math.max(TimeUnit.SECONDS.toNanos(1), shortGraceNanos()) + MARGIN_NANOS;
    }

    private long nanosLeft() {
        Promise latest = promise;
        return latest == null ? 0 : latest.nanosLeft();
    }
}
