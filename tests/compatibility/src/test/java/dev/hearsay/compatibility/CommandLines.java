package dev.hearsay.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The command line as its own help shows it: a line for each command, flag, word that a flag takes, argument and exit code. */
final class CommandLines {
    private static final Pattern COMMAND = Pattern.compile("^ {4}([a-z][a-z-]*) {2,}[A-Z]", Pattern.MULTILINE);
    /** Descriptions of flags, which may begin with a dash, stand further right. */
    private static final Pattern FLAGS =
            Pattern.compile("^ {2,6}(-[\\w-]+(?:, -[\\w-]+)*)(\\[?=\\S+)?", Pattern.MULTILINE);

    private static final Pattern ARGUMENTS =
            Pattern.compile("^ {6}(?! )([\\w|\\[\\]. ]*?[\\w\\]])(?: {2,}.*)?$", Pattern.MULTILINE);
    private static final Pattern WORD = Pattern.compile("[a-z][a-z0-9-]*");

    /** Fails by what it expects. */
    private static final String DISAPPOINTED = """
            name: disappointed
            duration: 10s
            cluster: {members: 3}
            expect: {false-failures: at least 7}
            """;

    private CommandLines() {}

    static Set<String> of(Build build) throws ReflectiveOperationException, IOException {
        Set<String> lines = new TreeSet<>();
        for (String name : commands(build.run("-help").text())) {
            if (name.equals("sim")) {
                for (String sub : commands(build.run("sim", "-help").text())) {
                    describe(lines, "sim " + sub, build.run("sim", sub, "-help").text());
                }
            } else {
                describe(lines, name, build.run(name, "-help").text());
            }
        }
        exitCodes(lines, build);
        return lines;
    }

    private static List<String> commands(String usage) {
        return COMMAND.matcher(usage).results().map(found -> found.group(1)).toList();
    }

    private static void describe(Set<String> lines, String command, String help) {
        lines.add(command);
        Matcher flags = FLAGS.matcher(help);
        while (flags.find()) {
            String value = flags.group(2) == null ? "" : flags.group(2);
            for (String flag : flags.group(1).split(", ")) {
                if (!value.startsWith("=")) {
                    lines.add(command + " " + flag);
                }
                if (!value.isEmpty()) {
                    words(value).forEach(word -> lines.add(command + " " + flag + "=" + word));
                }
            }
        }
        Matcher arguments = ARGUMENTS.matcher(help.substring(0, Math.max(0, help.indexOf("\n  -h, -help"))));
        while (arguments.find()) {
            String argument = arguments.group(1).replaceAll("[\\[\\].]", "");
            if (argument.contains("|")) {
                words(argument).forEach(word -> lines.add(command + " " + word));
            } else {
                Stream.of(argument.split(" ")).forEach(each -> lines.add(command + " <" + each + ">"));
            }
        }
    }

    /** The words that a value may be, and "..." for what is only described. */
    private static List<String> words(String value) {
        return Stream.of(value.replaceAll("[\\[\\]=]", "").split("\\|"))
                .map(word -> WORD.matcher(word).matches() ? word : "...")
                .distinct()
                .toList();
    }

    private static void exitCodes(Set<String> lines, Build build) throws ReflectiveOperationException, IOException {
        Path scenario = Files.createTempFile("disappointed", ".yaml");
        Files.writeString(scenario, DISAPPOINTED);
        List<List<String>> calls = new ArrayList<>(List.of(
                List.of("version"),
                List.of("keygen"),
                List.of("completion", "bash"),
                List.of("completion", "zsh"),
                List.of("--version"),
                List.of("help"),
                List.of("members", "-help"),
                List.of("members", "--help"),
                List.of("members", "-no-such-flag"),
                List.of("no-such-command"),
                List.of(),
                List.of("sim", "no-such-command"),
                List.of("sim", "run", "no-such-scenario"),
                List.of("sim", "run", "-quiet", scenario.toString())));
        for (List<String> call : calls) {
            int code = build.run(call.toArray(String[]::new)).code();
            String shown = String.join(" ", call).replace(scenario.toString(), "what-is-not-as-expected");
            lines.add(("exit code " + code + ": hearsay " + shown).strip());
        }
        Files.delete(scenario);
    }
}
