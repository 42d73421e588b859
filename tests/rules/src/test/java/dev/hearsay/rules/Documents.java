package dev.hearsay.rules;

import dev.hearsay.repository.Repository.TextFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks of what documents say. {@link Links} checks where they lead. */
final class Documents {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern TYPE = Pattern.compile("[A-Z][A-Za-z0-9]*[a-z][A-Za-z0-9]*");
    private static final Pattern TEST = Pattern.compile("`([A-Z][A-Za-z0-9]*Test)\\.([a-z]\\w*)`");
    private static final Pattern IDLE = Pattern.compile("(?i)\\b(idle|at rest)\\b");
    private static final Pattern COST = Pattern.compile("\\d (k?B/s|bytes (a|per) second|millicores)");

    /** The look-ahead leaves out quantities, and the version that is being built. */
    private static final String VERSION = "0\\.[1-9](\\.\\d)?(?![\\d-]|\\.\\d| ?(%|[mµ]?s\\b|[kM]i?B))";

    private static final Pattern RELEASE =
            Pattern.compile("(?i)\\b(releases?|of|before|since|up to|until|from|on) " + VERSION + "|" + VERSION
                    + " (or|and) (earlier|before|later)|\\b(earlier|older|old|previous) releases?\\b");

    private Documents() {}

    /** Whether a line gives a figure for the traffic or processor time of an idle node. */
    static boolean statesIdleCost(String line) {
        return IDLE.matcher(line).find() && COST.matcher(line).find();
    }

    /** Whether a line names a release of Hearsay, or speaks of earlier ones. */
    static boolean namesRelease(String line) {
        return RELEASE.matcher(line).find();
    }

    /** ARCHITECTURE.md speaks of each module. */
    static List<String> modules(String architecture, List<String> modules) {
        return modules.stream()
                .filter(module -> !architecture.contains("`" + module + "`"))
                .map(module -> "ARCHITECTURE.md does not mention `" + module
                        + "`: a module nobody can place is a module " + "nobody dares to change.")
                .toList();
    }

    /** The types that a document's tables name exist. */
    static List<String> types(TextFile document, Set<String> known) {
        List<String> problems = new ArrayList<>();
        for (String line : document.lines()) {
            if (!line.startsWith("|")) {
                continue;
            }
            for (MatchResult code : CODE.matcher(line).results().toList()) {
                String first = code.group(1).split("[.#(]", 2)[0];
                if (TYPE.matcher(first).matches() && !known.contains(first)) {
                    problems.add(document.path() + " sends the reader to `" + code.group(1) + "`, but there is no "
                            + first + ": the table is only worth reading while it is true.");
                }
            }
        }
        return problems;
    }

    /** The tests that documents name as {@code SomeTest.some_sentence} exist. */
    static List<String> tests(List<TextFile> documents, List<TextFile> javaFiles) {
        Map<String, String> contents = new HashMap<>();
        javaFiles.forEach(file -> contents.put(file.name().replace(".java", ""), file.content()));
        List<String> problems = new ArrayList<>();
        for (TextFile document : documents) {
            for (MatchResult named : TEST.matcher(document.content()).results().toList()) {
                String content = contents.getOrDefault(named.group(1), "");
                if (!content.contains("void " + named.group(2) + "(")) {
                    problems.add(document.path() + " names the test " + named.group(1) + "." + named.group(2)
                            + ", which does not exist: its claim is unproven.");
                }
            }
        }
        return problems;
    }

    /** The content of the first fenced block in that language. */
    static Optional<String> firstBlock(String markdown, String language) {
        Matcher matcher =
                Pattern.compile("(?ms)^```" + language + "\\n(.*?)^```").matcher(markdown);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** The names of all top-level types, by file. */
    static Set<String> typeNames(List<TextFile> javaFiles) {
        return javaFiles.stream().map(f -> f.name().replace(".java", "")).collect(Collectors.toSet());
    }

    /** Returns the cells of the first table below a heading, row by row. */
    static List<List<String>> table(String markdown, String heading) {
        return markdown.lines()
                .dropWhile(line -> !line.endsWith("# " + heading))
                .dropWhile(line -> !line.startsWith("|"))
                .takeWhile(line -> line.startsWith("|"))
                .filter(line -> !line.startsWith("|-"))
                .map(line -> Stream.of(line.substring(1).split("\\|"))
                        .map(String::strip)
                        .toList())
                .toList();
    }
}
