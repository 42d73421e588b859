package dev.hearsay.agent.cli;

import dev.hearsay.agent.CommandName;
import dev.hearsay.agent.cli.sim.SimCommand;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/**
 * Finds the command and runs it. Each command is looked up by hand, so that only its own class is loaded and inspected: that
 * is most of the time a short command takes.
 */
public final class Cli {
    /** Serf's exit code for a command that does not exist, and for none at all. */
    static final int UNKNOWN_COMMAND = 127;

    /** The commands, but for one that is not for people. */
    private static final List<String> COMMANDS = List.of(
            "agent",
            "completion",
            "counter",
            "demo",
            "event",
            "force-leave",
            "info",
            "join",
            "keygen",
            "keys",
            "lab",
            "leave",
            "map",
            "members",
            "monitor",
            "partitions",
            "query",
            "reachability",
            "register",
            "request",
            "rtt",
            "services",
            "set",
            "sim",
            "state",
            "tags",
            "topic",
            "validate",
            "version");

    private final PrintStream out;
    private final PrintStream err;

    /** A command line that writes there. */
    public Cli(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    /**
     * Runs a command; returns when it is done, which for {@code agent} may be never.
     *
     * @return the exit code: 0, 1 for an error, 127 for an unknown command, 2 if a simulation did not come out as expected
     */
    public int run(String... args) {
        for (String arg : args) {
            // Java puts this sign in the place of bytes that are no text, and nothing tells what they were.
            if (arg.indexOf('\uFFFD') >= 0) {
                err.println(
                        "Error: '" + arg + "' has bytes that are no UTF-8; write them in another way, as in Base64");
                return 1;
            }
        }
        int code = dispatch(args);
        if (isAgent(args) || !out.checkError()) {
            return code;
        }
        if (!(out instanceof StandardOutput told)) {
            err.println("Error: the output cannot be written");
        } else if (!told.unread()) {
            err.println("Error: the output cannot be written: " + told.failure());
        }
        return code == 0 ? 1 : code;
    }

    /** Whether that has run an agent: what it prints is its log, and no result. */
    private static boolean isAgent(String... args) {
        return args.length > 0
                && args[0].equals("agent")
                && Arrays.stream(args).noneMatch(arg -> arg.matches("--?(print-config|h|help)"));
    }

    private int dispatch(String... args) {
        String name = args.length == 0 ? "" : args[0];
        String[] rest = args.length == 0 ? args : Arrays.copyOfRange(args, 1, args.length);
        switch (name) {
            case "-h", "-help", "--help", "help" -> {
                return help(rest);
            }
            case "-v", "-version", "--version" -> {
                return execute(new VersionCommand(out, err), new String[0]);
            }
            case "" -> {
                err.print(usage());
                return UNKNOWN_COMMAND;
            }
            case "sim" -> {
                return simulate(rest);
            }
            default -> {
                Callable<Integer> command = command(name);
                return command == null ? unknown(name) : execute(command, rest);
            }
        }
    }

    /** All commands by name, in order. */
    Map<String, Callable<Integer>> commands() {
        Map<String, Callable<Integer>> commands = new LinkedHashMap<>();
        for (String name : COMMANDS) {
            commands.put(name, Objects.requireNonNull(command(name), name));
        }
        return commands;
    }

    private @Nullable Callable<Integer> command(String name) {
        return switch (name) {
            case "agent" -> new AgentCommand(out, err);
            case "completion" -> new CompletionCommand(out, err, this);
            case "counter" -> new CounterCommand(out, err);
            case "demo" -> new DemoCommand(out, err);
            case "event" -> new EventCommand(out, err);
            case "force-leave" -> new ForceLeaveCommand(out, err);
            case "info" -> new InfoCommand(out, err);
            case "join" -> new JoinCommand(out, err);
            case "keygen" -> new KeygenCommand(out, err);
            case "keys" -> new KeysCommand(out, err);
            case "lab" -> new LabCommand(out, err);
            case "leave" -> new LeaveCommand(out, err);
            case "map" -> new MapCommand(out, err);
            case "members" -> new MembersCommand(out, err);
            case "monitor" -> new MonitorCommand(out, err);
            case "partitions" -> new PartitionsCommand(out, err);
            case "query" -> new QueryCommand(out, err);
            case "reachability" -> new ReachabilityCommand(out, err);
            case "register" -> new RegisterCommand(out, err);
            case "request" -> new RequestCommand(out, err);
            case "rtt" -> new RttCommand(out, err);
            case "services" -> new ServicesCommand(out, err);
            case "set" -> new SetCommand(out, err);
            case "sim" -> new SimCommand(out, err);
            case "state" -> new StateCommand(out, err);
            case "tags" -> new TagsCommand(out, err);
            case "topic" -> new TopicCommand(out, err);
            case "validate" -> new ValidateCommand(out, err);
            case "version" -> new VersionCommand(out, err);
            case "warm-up" -> new WarmUpCommand(out);
            default -> null;
        };
    }

    /** The simulator has commands of its own. */
    private int simulate(String... args) {
        SimCommand sim = new SimCommand(out, err);
        String name = args.length == 0 ? "" : args[0];
        Callable<Integer> command = sim.command(name);
        if (command != null) {
            return execute(command, Arrays.copyOfRange(args, 1, args.length));
        }
        if (name.equals("help") && args.length > 1) {
            return simulate(args[1], "-help");
        }
        if (List.of("-h", "-help", "--help", "help").contains(name)) {
            out.print(sim.usage());
            return 0;
        }
        if (!name.isEmpty()) {
            err.println("Error: there is no command 'sim " + name + "'");
        }
        err.print(sim.usage());
        return UNKNOWN_COMMAND;
    }

    private int execute(Callable<Integer> command, String[] args) {
        if (command instanceof ClientCommand client && PlainArguments.fill(client, args)) {
            try {
                return client.call();
            } catch (UsageException e) {
                return refuse(parser(command), e);
            } catch (RuntimeException e) {
                // As picocli does.
                e.printStackTrace(err);
                return 1;
            }
        }
        return parseAndExecute(command, args);
    }

    /** Reads the command's arguments, once {@link GoFlags} has rewritten them. */
    static CommandLine parser(Callable<Integer> command) {
        return new CommandLine(command)
                .setPosixClusteredShortOptionsAllowed(false)
                .setOverwrittenOptionsAllowed(true)
                .setStopAtPositional(command instanceof ClientCommand client && client.takesPayload());
    }

    private int parseAndExecute(Callable<Integer> command, String[] args) {
        CommandLine line = parser(command)
                .setOut(new PrintWriter(out, true, Charset.defaultCharset()))
                .setErr(new PrintWriter(err, true, Charset.defaultCharset()))
                .setUsageHelpWidth(100)
                .setUsageHelpAutoWidth(false)
                .setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF));
        line.setParameterExceptionHandler((e, a) -> refuse(line, e));
        line.setExecutionExceptionHandler((e, l, result) -> {
            if (e instanceof UsageException) {
                return refuse(line, e);
            }
            throw e;
        });
        try {
            return line.execute(GoFlags.rewrite(line, args));
        } catch (UsageException e) {
            return refuse(line, e);
        }
    }

    private int refuse(CommandLine line, Exception e) {
        err.println("Error: " + e.getMessage());
        err.println("See: " + CommandName.text() + " " + line.getCommandName() + " -help");
        return 1;
    }

    private int help(String[] of) {
        Callable<Integer> command = of.length == 0 ? null : command(of[0]);
        if (command instanceof SimCommand) {
            return simulate(of.length > 1 ? new String[] {of[1], "-help"} : new String[] {"-help"});
        }
        if (command != null) {
            return execute(command, new String[] {"-help"});
        }
        out.print(usage());
        return 0;
    }

    private int unknown(String name) {
        err.println("Error: there is no command '" + name + "'");
        err.print(usage());
        return UNKNOWN_COMMAND;
    }

    /** What there is. */
    static String usage() {
        return """
                Usage: hearsay [--version] [--help] <command> [<args>]

                Finds other processes by gossip, and tells which of them are alive. Commands and flags are Serf's, but for
                those about requests, topics, services and what all members share.

                To see it work:
                    demo            Starts five agents, kills one, and shows how the others notice

                To understand it:
                    lab             Opens a tour of gossip, and a lab to play with, in the browser

                To try it out in the simulator:
                    sim             Runs scenarios in virtual time: a lost rack, a bad network, ten thousand members

                To run it:
                    agent           Runs an agent: one member of a cluster
                    validate        Checks an agent's configuration files
                    members         Lists the members of the cluster
                    join            Tells the agent to join a cluster
                    leave           Has the agent leave the cluster and stop
                    force-leave     Has a failed member regarded as left

                To talk to its members:
                    event           Tells all members that something happened
                    query           Asks the members something, and shows their answers
                    request         Asks one member, and prints its reply
                    topic           Follows a topic, or publishes to it
                    tags            Changes what the agent says about itself

                To find services and owners:
                    services        Lists, registers and watches services, and shows their health
                    partitions      Shows who owns which partitions and keys

                To share with them:
                    state           Shows what all members share, and changes what this one tells of itself
                    map             Reads and changes a map
                    set             Reads and changes a set
                    counter         Reads and changes a counter
                    register        Reads and changes a register

                To see how it is:
                    monitor         Shows the log and the events of the agent as they occur
                    info            Shows figures about the agent
                    reachability    Tests whether all members can be reached
                    rtt             Estimates the round trip between two members

                Keys:
                    keygen          Makes an encryption key
                    keys            Changes the encryption keys of all members

                Else:
                    completion      Prints a script for the shell, so that Tab completes commands and flags
                    version         Prints the version

                "hearsay <command> --help" explains a command.
                """;
    }
}
