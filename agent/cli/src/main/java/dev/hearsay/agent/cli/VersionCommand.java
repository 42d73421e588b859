package dev.hearsay.agent.cli;

import dev.hearsay.agent.Version;
import dev.hearsay.agent.cli.command.CliCommand;
import java.io.PrintStream;
import picocli.CommandLine.Command;

/** {@code hearsay version}. */
@Command(
        name = "version",
        customSynopsis = "hearsay version",
        description = {"", "Prints the version of Hearsay and of the protocols it speaks.", ""})
final class VersionCommand extends CliCommand {

    VersionCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    public Integer call() {
        out.println("Hearsay " + Version.text());
        out.println("Agent Protocol: 5 (Understands back to: 2)");
        return 0;
    }
}
