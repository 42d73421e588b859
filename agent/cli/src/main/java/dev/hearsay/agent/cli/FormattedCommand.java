package dev.hearsay.agent.cli;

import java.io.PrintStream;
import picocli.CommandLine.Option;

/** A client command that prints text or JSON. */
abstract class FormattedCommand extends ClientCommand {
    @Option(names = "-format", order = 10, paramLabel = "text|json", description = "How to print. Default: text.")
    private String formatFlag = "text";

    boolean json;

    FormattedCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    void check() throws UsageException {
        json = FlagValues.json(formatFlag);
    }
}
