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
    /** Matches an entry of a list: a word, at least two blanks, and its description. */
    private static final Pattern ENTRY = Pattern.compile("^ {4}(\\S+) {2,}(\\S.*)$");

    private final StringBuilder page = new StringBuilder();

    /**
     * Starts a page with its NAME section.
     *
     * @param does what the command does, in one line
     * @param release the program and its version
     */
    ManPage(String name, String does, String release) {
        page.append(".TH ").append(quoted(name.toUpperCase(Locale.ROOT)));
        page.append(" 1 \"\" ").append(quoted(release)).append(" \"Hearsay's manual\"\n");
        // Left-aligned and without hyphenation, which would tear flags apart.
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

    /** Adds a word and its meaning. */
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

    /** Adds the help of a list of commands: its usage, paragraphs, lists with their headings, and examples. */
    void overview(String usage) {
        List<String> lines = usage.lines().toList();
        section("SYNOPSIS");
        line(escaped(lines.get(0).replace("Usage: ", "")));
        section("DESCRIPTION");
        prose(lines.subList(1, lines.size()));
    }

    /** Adds a command's whole help. */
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

    /**
     * Adds prose. Lines at the margin are filled, and one that ends with a colon above a list is its heading. Indented
     * lines stay as they are.
     */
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

    /** Returns a text as help shows it: treated as a format string, if it is a valid one. */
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

    /** Escapes the characters that man would typeset, so that text copied from the page works. */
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
