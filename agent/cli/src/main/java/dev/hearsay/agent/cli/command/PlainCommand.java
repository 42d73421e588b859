package dev.hearsay.agent.cli.command;

import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.lean.PlainArguments;
import java.io.PrintStream;

/** A command that starts without picocli if it can. The fields of its flags are named as {@link PlainArguments} says. */
public abstract class PlainCommand extends CliCommand {
    protected PlainCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    /** Returns whether everything after the first word is a payload, even if it looks like a flag, as in Serf. */
    public boolean takesPayload() {
        return false;
    }

    @Override
    public abstract Integer call() throws UsageException;
}
