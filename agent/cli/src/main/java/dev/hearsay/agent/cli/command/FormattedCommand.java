package dev.hearsay.agent.cli.command;

import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import java.io.PrintStream;
import picocli.CommandLine.Option;

/** A client command that prints text or JSON. */
public abstract class FormattedCommand extends ClientCommand {
    @Option(names = "-format", order = 10, paramLabel = "text|json", description = "How to print. Default: text.")
    private String formatFlag = "text";

    protected boolean json;

    protected FormattedCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    protected void check() throws UsageException {
        json = FlagValues.json(formatFlag);
    }
}
