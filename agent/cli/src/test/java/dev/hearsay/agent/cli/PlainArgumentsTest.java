package dev.hearsay.agent.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.cli.args.GoFlags;
import dev.hearsay.agent.cli.command.PlainCommand;
import dev.hearsay.agent.lean.PlainArguments;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

@Tag("slow")
class PlainArgumentsTest {
    private static final Cli CLI = new Cli(System.out, System.err);
    private static final List<String> VALUES = List.of(
            "a",
            "b c",
            "k=v,w",
            "=",
            "true",
            "false",
            "\"q\"",
            "${user.dir}",
            "",
            "-",
            "--",
            "-1",
            "@@a",
            "-h",
            "-rpcAddr",
            "---rpc-addr",
            "-base-64");

    static Stream<String> clients() {
        return CLI.commands().keySet().stream().filter(name -> CLI.commands().get(name) instanceof PlainCommand);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void fields_are_named_after_their_flags(String name) {
        CommandSpec spec = Cli.parser(command(name)).getCommandSpec();
        for (OptionSpec option : spec.options()) {
            String flag = option.longestName();
            boolean plain = !option.usageHelp()
                    && option.arity().min() == option.arity().max();
            assertEquals(
                    plain,
                    PlainArguments.fill(command(name), false, option.arity().max() == 0 ? flag : flag + "=a"),
                    flag);
            assertEquals(plain, field(option).getName().equals(PlainArguments.fieldName(flag)), flag);
        }
        assertEquals(!spec.positionalParameters().isEmpty(), PlainArguments.fill(command(name), false, "a"));
        List<Field> declared =
                spec.args().stream().map(PlainArgumentsTest::field).toList();
        for (Class<?> type = command(name).getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                assertFalse(field.getName().endsWith("Flag") && !declared.contains(field), field + " is no flag");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("clients")
    void a_command_is_filled_as_picocli_fills_it_or_not_at_all(String name) throws Exception {
        CommandSpec spec = Cli.parser(command(name)).getCommandSpec();
        Random random = new Random(name.hashCode());
        int filled = 0;
        for (int i = 0; i < 200; i++) {
            String[] args = arguments(spec, random);
            PlainCommand actual = command(name);
            PlainCommand expected = command(name);
            if (PlainArguments.fill(actual, actual.takesPayload(), args)) {
                filled++;
                CommandLine line = Cli.parser(expected);
                line.parseArgs(GoFlags.rewrite(line, args));
            }
            for (ArgSpec arg : spec.args()) {
                assertEquals(field(arg).get(expected), field(arg).get(actual), List.of(args)::toString);
            }
        }
        assertTrue(filled > 0);
    }

    private static String[] arguments(CommandSpec spec, Random random) {
        List<String> args = new ArrayList<>();
        for (int left = random.nextInt(1, 4); left > 0; left--) {
            String flag = (random.nextBoolean() ? "-" : "")
                    + spec.options().get(random.nextInt(spec.options().size())).longestName();
            String value = VALUES.get(random.nextInt(VALUES.size()));
            args.addAll(
                    switch (random.nextInt(4)) {
                        case 0 -> List.of(flag);
                        case 1 -> List.of(value);
                        case 2 -> List.of(flag, value);
                        default -> List.of(flag + "=" + value);
                    });
        }
        return args.toArray(new String[0]);
    }

    private static Field field(ArgSpec arg) {
        return (Field) arg.userObject();
    }

    private static PlainCommand command(String name) {
        return (PlainCommand) CLI.commands().get(name);
    }
}
