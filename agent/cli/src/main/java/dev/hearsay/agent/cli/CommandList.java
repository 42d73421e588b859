package dev.hearsay.agent.cli;

import dev.hearsay.agent.cli.data.CounterCommand;
import dev.hearsay.agent.cli.data.MapCommand;
import dev.hearsay.agent.cli.data.ModelsCommand;
import dev.hearsay.agent.cli.data.RegisterCommand;
import dev.hearsay.agent.cli.data.SetCommand;
import dev.hearsay.agent.cli.data.StateCommand;
import dev.hearsay.agent.cli.lease.LeasesCommand;
import dev.hearsay.agent.cli.lease.LockCommand;
import dev.hearsay.agent.cli.peer.PeerCommand;
import dev.hearsay.agent.cli.project.McpCommand;
import dev.hearsay.agent.cli.project.TasksCommand;
import dev.hearsay.agent.cli.serf.EventCommand;
import dev.hearsay.agent.cli.serf.ForceLeaveCommand;
import dev.hearsay.agent.cli.serf.InfoCommand;
import dev.hearsay.agent.cli.serf.JoinCommand;
import dev.hearsay.agent.cli.serf.KeygenCommand;
import dev.hearsay.agent.cli.serf.KeysCommand;
import dev.hearsay.agent.cli.serf.LeaveCommand;
import dev.hearsay.agent.cli.serf.MembersCommand;
import dev.hearsay.agent.cli.serf.MonitorCommand;
import dev.hearsay.agent.cli.serf.QueryCommand;
import dev.hearsay.agent.cli.serf.ReachabilityCommand;
import dev.hearsay.agent.cli.serf.RttCommand;
import dev.hearsay.agent.cli.serf.TagsCommand;
import dev.hearsay.agent.cli.service.ServicesCommand;
import dev.hearsay.agent.cli.sim.SimCommand;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The list of commands. It is code, because a table of classes or lambdas would load all of them at every start. A walk down
 * the list stops at the wanted command. A walk that wants none collects the names and the help text.
 */
final class CommandList {
    private final String wanted;
    private final List<String> names = new ArrayList<>();
    private final StringBuilder help = new StringBuilder();

    private CommandList(String wanted) {
        this.wanted = wanted;
    }

    /** Returns the command of this name, or null. */
    static @Nullable Callable<Integer> find(String name, PrintStream out, PrintStream err) {
        return new CommandList(name).walk(out, err);
    }

    /** Returns the names of the commands that the help lists. */
    static List<String> names() {
        return all().names;
    }

    static String usage() {
        return """
                Usage: hearsay [--version] [--help] <command> [<args>]

                Forms a cluster by gossip, with service discovery, shared state, locks and messaging, and without a server.
                "hearsay agent" runs a member. Most other commands talk to the agent on this machine.
                %s
                "hearsay <command> --help" explains a command.
                """.formatted(all().help);
    }

    private static CommandList all() {
        CommandList list = new CommandList("");
        list.walk(System.out, System.err);
        return list;
    }

    private @Nullable Callable<Integer> walk(PrintStream out, PrintStream err) {
        group("Try it:");
        if (is("demo", "Starts five agents, kills one, and shows how the others notice")) {
            return new DemoCommand(out, err);
        }
        group("Learn how it works:");
        if (is("docs", "Opens the manual in the browser")) {
            return new DocsCommand(out, err);
        }
        if (is("lab", "Opens a tour of gossip, and a lab to play with, in the browser")) {
            return new LabCommand(out, err);
        }
        group("Simulator:");
        if (is("sim", "Runs scenarios in virtual time: a lost rack, a bad network, ten thousand members")) {
            return new SimCommand(out, err);
        }
        group("Agent and members:");
        if (is("agent", "Runs an agent: one member of a cluster")) {
            return new AgentCommand(out, err);
        }
        if (is("validate", "Checks an agent's configuration files")) {
            return new ValidateCommand(out, err);
        }
        if (is("reload", "Makes the agent read its configuration files again")) {
            return new ReloadCommand(out, err);
        }
        if (is("members", "Lists the members of the cluster")) {
            return new MembersCommand(out, err);
        }
        if (is("join", "Tells the agent to join a cluster")) {
            return new JoinCommand(out, err);
        }
        if (is("leave", "Makes the agent leave the cluster and stop")) {
            return new LeaveCommand(out, err);
        }
        if (is("force-leave", "Marks a failed member as left")) {
            return new ForceLeaveCommand(out, err);
        }
        group("Messages and tags:");
        if (is("event", "Sends an event to all members")) {
            return new EventCommand(out, err);
        }
        if (is("query", "Sends a query, and prints the members' answers")) {
            return new QueryCommand(out, err);
        }
        if (is("request", "Sends a request to one member, and prints its reply")) {
            return new RequestCommand(out, err);
        }
        if (is("topic", "Follows a topic, or publishes to it")) {
            return new TopicCommand(out, err);
        }
        if (is("tags", "Changes the agent's tags")) {
            return new TagsCommand(out, err);
        }
        group("Services and owners:");
        if (is("services", "Lists, registers and watches services, and shows their health")) {
            return new ServicesCommand(out, err);
        }
        if (is("partitions", "Shows who owns which partitions and keys")) {
            return new PartitionsCommand(out, err);
        }
        group("Leases:");
        if (is("lock", "Runs a command while this member holds a lease or a claim")) {
            return new LockCommand(out, err);
        }
        if (is("leases", "Shows the voters, and who holds leases and claims")) {
            return new LeasesCommand(out, err);
        }
        group("Shared state:");
        if (is("state", "Lists, watches, exports and imports shared state; writes facts")) {
            return new StateCommand(out, err);
        }
        if (is("map", "Reads and changes a map")) {
            return new MapCommand(out, err);
        }
        if (is("set", "Reads and changes a set")) {
            return new SetCommand(out, err);
        }
        if (is("counter", "Reads and changes a counter")) {
            return new CounterCommand(out, err);
        }
        if (is("register", "Reads and changes a register")) {
            return new RegisterCommand(out, err);
        }
        if (is("models", "Lists the models that members learn together, and saves one")) {
            return new ModelsCommand(out, err);
        }
        group("AI assistants:");
        if (is("mcp", "Runs the member that an assistant starts, and offers it tasks, claims, messages and notes")) {
            return new McpCommand(out, err);
        }
        if (is("tasks", "Lists, adds and watches the tasks of the project in this folder")) {
            return new TasksCommand(out, err);
        }
        group("Diagnostics:");
        if (is("doctor", "Asks all members what is wrong, and prints the remedies")) {
            return new DoctorCommand(out, err);
        }
        if (is("monitor", "Follows the agent's log and events")) {
            return new MonitorCommand(out, err);
        }
        if (is("info", "Shows the agent's metrics")) {
            return new InfoCommand(out, err);
        }
        if (is("reachability", "Tests whether all members can be reached")) {
            return new ReachabilityCommand(out, err);
        }
        if (is("rtt", "Estimates the round trip between two members")) {
            return new RttCommand(out, err);
        }
        group("GossipSub:");
        if (is("peer", "Subscribes and publishes in a GossipSub network of libp2p, or is its seed")) {
            return new PeerCommand(out, err);
        }
        group("Keys:");
        if (is("keygen", "Generates an encryption key")) {
            return new KeygenCommand(out, err);
        }
        if (is("keys", "Changes the encryption keys of all members")) {
            return new KeysCommand(out, err);
        }
        group("Other:");
        if (is("completion", "Prints a shell completion script")) {
            return new CompletionCommand(out, err, new Cli(out, err));
        }
        if (is("version", "Prints the version")) {
            return new VersionCommand(out, err);
        }
        // Only the start script calls these two.
        if (wanted.equals("warm-up-mcp")) {
            return new McpWarmUpCommand();
        }
        return wanted.equals("warm-up") ? new WarmUpCommand(out) : null;
    }

    private void group(String heading) {
        help.append('\n').append(heading).append('\n');
    }

    private boolean is(String name, String summary) {
        names.add(name);
        help.append("    ")
                .append(name)
                .append(" ".repeat(16 - name.length()))
                .append(summary)
                .append('\n');
        return name.equals(wanted);
    }
}
