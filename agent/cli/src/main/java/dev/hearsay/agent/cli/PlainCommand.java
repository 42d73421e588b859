package dev.hearsay.agent.cli;

import dev.hearsay.agent.lean.PlainArguments;
import java.io.PrintStream;

/** A command that starts without picocli if it can. The fields of its flags are named as {@link PlainArguments} says. */
abstract class PlainCommand extends CliCommand {
    PlainCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    /** Returns whether everything after the first word is a payload, even if it looks like a flag, as in Serf. */
    boolean takesPayload() {
        return false;
    }

    @Override
    public abstract Integer call() throws UsageException;
}
