package dev.hearsay.agent.cli;

import java.util.Arrays;
import java.util.Comparator;
import java.util.IllegalFormatException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** A page of the manual in the macros of man(7), made of what a command's help says. */
final class ManPage {
    /** An entry of a list: a word, and behind it at least two blanks and what it does. */
    private static final Pattern ENTRY = Pattern.compile("^ {4}(\\S+) {2,}(\\S.*)$");

    private final StringBuilder page = new StringBuilder();

    /**
     * A page that says so far only what it is about.
     *
     * @param does what the command does, in one line
     * @param release the program and its version
     */
    ManPage(String name, String does, String release) {
        page.append(".TH ").append(quoted(name.toUpperCase(Locale.ROOT)));
        page.append(" 1 \"\" ").append(quoted(release)).append(" \"Hearsay's manual\"\n");
        // At the left margin, and without hyphens: else flags are torn apart.
        page.append(".ad l\n.nh\n");
        section("NAME");
        line(escaped(name) + " \\- " + escaped(does));
    }

    String text() {
        return page.toString();
    }

    void section(String title) {
        page.append(".SH ").append(quoted(title)).append('\n');
    }

    void paragraph(String text) {
        page.append(".PP\n");
        line(escaped(text));
    }

    /** A word, and what it means. */
    void term(String word, String text) {
        page.append(".TP\n.B ").append(quoted(word)).append('\n');
        line(escaped(text));
    }

    void seeAlso(List<String> others) {
        section("SEE ALSO");
        page.append(others.stream()
                .map(other -> ".BR " + escaped(other) + " (1)")
                .collect(Collectors.joining(" ,\n", "", "\n")));
    }

    /** What a list of commands says: its usage, paragraphs, headings over lists, and examples. */
    void overview(String usage) {
        List<String> lines = usage.lines().toList();
        section("SYNOPSIS");
        line(escaped(lines.get(0).replace("Usage: ", "")));
        section("DESCRIPTION");
        prose(lines.subList(1, lines.size()));
    }

    /** All that a command's help says. */
    void command(CommandSpec command) {
        section("SYNOPSIS");
        for (String way : command.usageMessage().customSynopsis()) {
            line(escaped(way.strip().replaceFirst("^or: ", "")));
            page.append(".br\n");
        }
        section("DESCRIPTION");
        prose(lines(command.usageMessage().description()));
        section("OPTIONS");
        for (PositionalParamSpec word : command.positionalParameters()) {
            if (!word.hidden()) {
                term(word.paramLabel(), text(word));
            }
        }
        command.options().stream()
                .filter(option -> !option.hidden())
                .sorted(Comparator.comparingInt(OptionSpec::order))
                .forEach(option -> term(flag(option), text(option)));
        List<String> footer = lines(command.usageMessage().footer());
        if (!footer.isEmpty()) {
            section(footer.contains("Examples:") ? "EXAMPLES" : "NOTES");
            prose(footer.stream().filter(line -> !line.equals("Examples:")).toList());
        }
    }

    /** Lines at the margin are filled text, one that ends with a colon over a list is its heading; what is indented stays as it is. */
    private void prose(List<String> lines) {
        boolean example = false;
        boolean fresh = true;
        for (String line : lines) {
            Matcher entry = ENTRY.matcher(line);
            boolean indented = line.startsWith("  ") && !entry.matches();
            if (indented != example) {
                page.append(indented ? ".PP\n.in +4n\n.EX\n" : ".EE\n.in\n");
                example = indented;
                fresh = true;
            }
            if (entry.matches()) {
                term(entry.group(1), entry.group(2));
            } else if (indented) {
                line(escaped(line.strip()));
            } else if (line.isBlank()) {
                fresh = true;
            } else {
                page.append(fresh ? ".PP\n" : "");
                line(escaped(line));
                fresh = false;
            }
        }
        page.append(example ? ".EE\n.in\n" : "");
    }

    private static List<String> lines(String[] texts) {
        return Arrays.stream(texts).flatMap(text -> shown(text).lines()).toList();
    }

    /** As help shows it: these texts are formats, unless they are none. */
    private static String shown(String text) {
        try {
            return String.format(text);
        } catch (IllegalFormatException e) {
            return text;
        }
    }

    private static String text(ArgSpec argument) {
        return String.join(" ", lines(argument.description()));
    }

    private static String flag(OptionSpec option) {
        String names = String.join(", ", option.names());
        return option.arity().max() == 0
                ? names
                : names + (option.arity().min() == 0 ? "[=" + option.paramLabel() + "]" : "=" + option.paramLabel());
    }

    private void line(String escaped) {
        // A line that begins with a dot or an apostrophe would be a request.
        page.append(escaped.startsWith(".") ? "\\&" : "").append(escaped).append('\n');
    }

    private static String quoted(String text) {
        return '"' + escaped(text) + '"';
    }

    /** With each sign as it is typed, so that what is copied from the page works. */
    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            escaped.append(
                    switch (text.charAt(i)) {
                        case '\\' -> "\\e";
                        case '-' -> "\\-";
                        case '\'' -> "\\(aq";
                        case '"' -> "\\(dq";
                        case '`' -> "\\(ga";
                        case '^' -> "\\(ha";
                        case '~' -> "\\(ti";
                        default -> text.substring(i, i + 1);
                    });
        }
        return escaped.toString();
    }
}
