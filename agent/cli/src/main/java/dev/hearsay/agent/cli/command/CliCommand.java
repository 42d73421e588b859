package dev.hearsay.agent.cli.command;

import java.io.PrintStream;
import java.util.concurrent.Callable;
import picocli.CommandLine.Option;

/** The base of all commands: their output streams, and the help flag. */
public abstract class CliCommand implements Callable<Integer> {
    @Option(
            names = {"-h", "-help"},
            order = 1000,
            usageHelp = true,
            description = "Shows this text.")
    @SuppressWarnings("unused")
    private boolean help;

    /** Where results go. */
    protected final PrintStream out;

    /** Where errors go. */
    protected final PrintStream err;

    protected CliCommand(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }
}
