package dev.hearsay.agent.cli;

import dev.hearsay.web.Site;
import java.io.PrintStream;
import picocli.CommandLine.Command;

/** {@code hearsay lab}. */
@Command(
        name = "lab",
        sortOptions = false,
        customSynopsis = "hearsay lab [options]",
        description = {
            "",
            "Shows how gossip works, in the browser: a tour of two or three minutes, and a lab in which you choose members, protocol, loss "
                    + "and latency, kill some, draw a partition, and watch. The page runs Hearsay's own core in virtual time, and needs no cluster or network. The command runs until Ctrl-C.",
            "",
            "With -export, it writes the pages as a static site and exits.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay lab",
            "  hearsay lab --http-addr 127.0.0.1:9000 --no-open",
            "  hearsay lab --export /var/www/gossip"
        })
final class LabCommand extends SiteCommand {
    LabCommand(PrintStream out, PrintStream err) {
        super(out, err, Site.startingAtTour());
    }

    @Override
    void printAddresses(String root) {
        out.println("Explainer: " + root);
        out.println("Lab:       " + root + "lab.html");
    }
}
