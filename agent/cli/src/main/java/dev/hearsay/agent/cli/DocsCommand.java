package dev.hearsay.agent.cli;

import dev.hearsay.web.Site;
import java.io.PrintStream;
import picocli.CommandLine.Command;

/** {@code hearsay docs}. */
@Command(
        name = "docs",
        sortOptions = false,
        customSynopsis = "hearsay docs [options]",
        description = {
            "",
            "Opens this version's manual in the browser, with search and the examples. It needs no cluster or network. The command runs until Ctrl-C.",
            "",
            "With -export, it writes the pages as a static site and exits.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay docs",
            "  hearsay docs --http-addr 127.0.0.1:9000 --no-open",
            "  hearsay docs --export /var/www/hearsay"
        })
final class DocsCommand extends SiteCommand {
    DocsCommand(PrintStream out, PrintStream err) {
        super(out, err, new Site());
    }

    @Override
    void printAddresses(String root) {
        out.println("Manual: " + root);
    }
}
