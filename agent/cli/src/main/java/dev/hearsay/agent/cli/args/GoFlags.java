package dev.hearsay.agent.cli.args;

import dev.hearsay.agent.lean.PlainArguments.Flag;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Rewrites arguments from the syntax of Go's flag package to picocli's. A flag has one dash or two. A switch stands
 * alone, or has {@code =true} or {@code =false}. A value follows {@code =} or is the next argument, whatever that
 * begins with. Unlike in Go, flags may follow arguments, and a negative number is an argument.
 */
public final class GoFlags {
    private static final Set<String> TRUE = Set.of("1", "t", "T", "true", "TRUE", "True");
    private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "FALSE", "False");

    private GoFlags() {}

    /** Returns the rewritten arguments for that command. */
    public static String[] rewrite(CommandLine line, String[] args) throws UsageException {
        List<String> out = new ArrayList<>();
        List<String> behind = new ArrayList<>();
        int i = 0;
        for (; i < args.length && !args[i].equals("--"); i++) {
            String arg = args[i];
            boolean negative = arg.matches("-[0-9]+");
            boolean flag = arg.length() > 1 && arg.startsWith("-") && !negative;
            if (!flag && line.isStopAtPositional()) {
                break;
            }
            if (negative || (!flag && !behind.isEmpty())) {
                // It goes after a "--", where nothing is a flag. Later arguments go there too, which keeps their order.
                behind.add(arg);
                continue;
            }
            if (!flag) {
                out.add(arg);
                continue;
            }
            Flag written = Flag.of(arg);
            String name = written.name();
            String value = written.value();
            String single = value == null ? name : name + "=" + value;
            OptionSpec option = line.getCommandSpec().optionsMap().get(name);
            if (option == null) {
                out.add(single);
            } else if (option.arity().min() == 0) {
                addSwitch(out, option, name, value);
            } else if (value == null && i + 1 < args.length) {
                i++;
                out.add(name + "=" + args[i]);
            } else {
                out.add(single);
            }
        }
        if (!behind.isEmpty()) {
            out.add("--");
            out.addAll(behind);
            i += i < args.length ? 1 : 0;
        }
        out.addAll(List.of(args).subList(i, args.length));
        return out.toArray(new String[0]);
    }

    /** Adds a switch. One that is off by default is only present or absent, while any other takes a value. */
    private static void addSwitch(List<String> out, OptionSpec option, String name, @Nullable String value)
            throws UsageException {
        boolean on = value == null || TRUE.contains(value);
        if (value != null && !on && !FALSE.contains(value)) {
            throw UsageException.invalid(name, value, "must be true or false");
        }
        if (option.arity().max() > 0) {
            out.add(name + "=" + on);
        } else if (on) {
            out.add(name);
        }
    }
}
