package dev.hearsay.agent.cli;

import dev.hearsay.agent.CommandName;
import dev.hearsay.agent.cli.args.GoFlags;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.command.ClientCommand;
import dev.hearsay.agent.cli.command.PlainCommand;
import dev.hearsay.agent.cli.lease.LockCommand;
import dev.hearsay.agent.cli.output.StandardOutput;
import dev.hearsay.agent.cli.sim.SimCommand;
import dev.hearsay.agent.lean.PlainArguments;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/**
 * Finds a command in the {@link CommandList}, parses its arguments and runs it.
 */
public final class Cli {
    /** Serf's exit code for a command that does not exist, and for none at all. */
    static final int UNKNOWN_COMMAND = 127;

    private final PrintStream out;
    private final PrintStream err;

    /** Makes a command line that prints to these streams. */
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
            // Java has replaced bytes that are not UTF-8 with this character, so the argument is lost.
            if (arg.indexOf('\uFFFD') >= 0) {
                err.println("Error: '" + arg + "' is not valid UTF-8; encode it, for example in Base64");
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

    /** Returns whether the arguments run an agent. Its output is a log, so losing it is no failure. */
    private static boolean isAgent(String... args) {
        return args.length > 0
                && args[0].equals("agent")
                && Arrays.stream(args).noneMatch(arg -> arg.matches("--?(print-config|h|help)"));
    }

    private int dispatch(String... args) {
        String name = args.length == 0 ? "" : args[0];
        String[] rest = args.length == 0 ? args : Arrays.copyOfRange(args, 1, args.length);
        return switch (name) {
            case "-h", "-help", "--help", "help" -> help(rest);
            case "-v", "-version", "--version" -> execute(new VersionCommand(out, err), new String[0]);
            case "" -> {
                err.print(CommandList.usage());
                yield UNKNOWN_COMMAND;
            }
            case "sim" -> simulate(rest);
            default -> {
                Callable<Integer> command = command(name);
                yield command == null ? unknown(name) : execute(command, rest);
            }
        };
    }

    /** Returns all commands, sorted by name. */
    Map<String, Callable<Integer>> commands() {
        Map<String, Callable<Integer>> commands = new TreeMap<>();
        for (String name : CommandList.names()) {
            commands.put(name, Objects.requireNonNull(command(name), name));
        }
        return commands;
    }

    private @Nullable Callable<Integer> command(String name) {
        return CommandList.find(name, out, err);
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
        if (command instanceof PlainCommand plain && PlainArguments.fill(plain, plain.takesPayload(), args)) {
            try {
                return plain.call();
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

    /** Returns the parser for the command's arguments, after {@link GoFlags} has rewritten them. */
    static CommandLine parser(Callable<Integer> command) {
        return new CommandLine(command)
                .setPosixClusteredShortOptionsAllowed(false)
                .setOverwrittenOptionsAllowed(true)
                // The arguments of another program, such as curl's @file, must reach it unchanged.
                .setExpandAtFiles(!(command instanceof LockCommand))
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
        out.print(CommandList.usage());
        return 0;
    }

    private int unknown(String name) {
        err.println("Error: there is no command '" + name + "'");
        err.print(CommandList.usage());
        return UNKNOWN_COMMAND;
    }
}
