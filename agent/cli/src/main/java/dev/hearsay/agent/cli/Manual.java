package dev.hearsay.agent.cli;

import dev.hearsay.agent.Version;
import dev.hearsay.agent.cli.sim.SimCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** The pages of the manual: one for {@code hearsay}, and one for each command, as Git has them. */
final class Manual {
    /** A command in a list of commands: its name, and what it does. */
    private static final Pattern ENTRY = Pattern.compile("^ {4}([a-z-]+) {2,}(\\S.*)$", Pattern.MULTILINE);

    private final Cli cli;
    private final Map<String, String> pages = new LinkedHashMap<>();

    Manual(Cli cli) {
        this.cli = cli;
    }

    /** Returns the text of each page by its name, such as {@code hearsay-agent}. */
    Map<String, String> pages() {
        Map<String, String> does = entries(CommandList.usage());
        ManPage first = page("hearsay", "finds other processes by gossip, and tells which are alive");
        first.overview(CommandList.usage());
        first.section("ENVIRONMENT");
        first.term("SERF_RPC_ADDR", "Where the agent listens for commands, if -rpc-addr does not say so.");
        first.term("SERF_RPC_AUTH", "An admin token of the agent, if -rpc-auth does not say so.");
        first.term(
                "HEARSAY_TOKEN_FILE",
                "A file with that token, if neither says so. Default, for the agent at 127.0.0.1:7373: /etc/hearsay/token.");
        first.term("JAVA_HOME", "Which Java to use, 25 or newer. Default: the java on the PATH.");
        first.term("HEARSAY_OPTS", "More options for Java, as -Xmx512m.");
        first.section("EXIT STATUS");
        first.paragraph(
                "0 if all went well, 1 for an error, 2 if a simulation did not come out as expected, 127 for an "
                        + "unknown command.");
        first.seeAlso(does.keySet().stream().map(name -> "hearsay-" + name).toList());
        pages.put("hearsay", first.text());
        cli.commands().forEach((name, command) -> add("hearsay-" + name, said(does, name), command));
        return pages;
    }

    private void add(String name, String does, Callable<Integer> command) {
        ManPage page = page(name, does);
        if (command instanceof SimCommand sim) {
            Map<String, String> all = entries(sim.usage());
            page.overview(sim.usage());
            page.seeAlso(all.keySet().stream().map(each -> name + "-" + each).toList());
            pages.put(name, page.text());
            sim.commands().forEach((each, task) -> add(name + "-" + each, said(all, each), task));
        } else {
            page.command(new CommandLine(command).getCommandSpec());
            page.seeAlso(List.of("hearsay"));
            pages.put(name, page.text());
        }
    }

    private static ManPage page(String name, String does) {
        return new ManPage(name, does, "Hearsay " + Version.text());
    }

    private static String said(Map<String, String> does, String name) {
        String said = does.get(name);
        if (said == null) {
            throw new IllegalStateException("the list of commands does not say what '" + name + "' does");
        }
        return said;
    }

    private static Map<String, String> entries(String usage) {
        Map<String, String> entries = new LinkedHashMap<>();
        Matcher entry = ENTRY.matcher(usage);
        while (entry.find()) {
            entries.put(entry.group(1), entry.group(2));
        }
        return entries;
    }
}
