package dev.hearsay.agent.cli.serf;

import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.command.ClientCommand;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearsay force-leave}. */
@Command(
        name = "force-leave",
        sortOptions = false,
        customSynopsis = "hearsay force-leave [options] name",
        description = {
            "",
            "Marks a failed member as left, so that nobody tries to reach it any more.",
            "Use it only if you know that the process has stopped: a failed member may be running beyond a network partition. A member that hears this refutes it and stays.",
            ""
        },
        footer = {"", "Examples:", "  hearsay force-leave web-7", "  hearsay force-leave -prune web-7"})
public final class ForceLeaveCommand extends ClientCommand {
    @Option(names = "-prune", description = "Also removes it from the list of members at once.")
    private boolean pruneFlag;

    @Parameters(arity = "0..*", paramLabel = "name", description = "The member's name.")
    private final List<String> words = new ArrayList<>();

    public ForceLeaveCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    protected void check() throws UsageException {
        if (words.size() != 1) {
            throw new UsageException("exactly one member's name must be given, not " + words.size());
        }
    }

    @Override
    protected String doing() {
        return "force leaving";
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        String name = words.get(0);
        boolean known = !agent.members(literal(name), "", Map.of()).isEmpty();
        known |= agent.forceLeave(name, pruneFlag);
        if (!known) {
            // Serf says nothing, so a misspelt name would go unnoticed. The exit code stays Serf's, as others may know
            // the name.
            err.println("Warning: the agent knows no member named '" + PlainText.line(name) + "'");
        }
        return 0;
    }

    /** Returns an expression that matches exactly that text, in both Go's and Java's engine. */
    private static String literal(String text) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            out.append("\\.+*?()|[]{}^$".indexOf(c) < 0 ? "" : "\\").append(c);
        }
        return out.toString();
    }
}
