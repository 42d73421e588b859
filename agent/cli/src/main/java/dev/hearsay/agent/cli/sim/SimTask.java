package dev.hearsay.agent.cli.sim;

import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.command.CliCommand;
import dev.hearsay.experiment.compare.CompareException;
import dev.hearsay.experiment.scenario.ScenarioException;
import dev.hearsay.experiment.sweep.SweepException;
import dev.hearsay.node.file.FileErrors;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;

/** The base of the simulator's commands. It prints a line for each mistake in the input, and exits with 1. */
abstract class SimTask extends CliCommand {
    /** The exit code if all expectations were met. */
    static final int PASSED = 0;

    /** The exit code if the input is wrong. Part of the work may have been done. */
    static final int BAD_INPUT = 1;

    /** The exit code if an expectation was not met or an invariant broke. */
    static final int FAILED = 2;

    SimTask(PrintStream out, PrintStream err) {
        super(out, err);
    }

    /** Does the work, and returns the exit code. */
    abstract int run() throws UsageException, IOException, SweepException, CompareException;

    @Override
    public final Integer call() throws UsageException {
        try {
            return run();
        } catch (ScenarioException | SweepException | CompareException e) {
            String.valueOf(e.getMessage()).lines().forEach(line -> err.println("Error: " + line));
        } catch (IOException e) {
            err.println("Error: " + reason(e));
        } catch (OutOfMemoryError e) {
            err.println("Error: " + Runtime.getRuntime().maxMemory() / (1 << 20)
                    + " MiB of memory are too little for this: take fewer members, or set HEARSAY_OPTS=-Xmx16g");
        }
        return BAD_INPUT;
    }

    /** Returns the file and what is wrong with it. Java's message often has only the name. */
    private static String reason(IOException e) {
        String reason = e instanceof FileAlreadyExistsException
                ? "it exists, and is not a folder"
                : FileErrors.reason(e, "there is no such file");
        return e instanceof FileSystemException failed ? failed.getFile() + ": " + reason : reason;
    }
}
