package dev.hearsay.compatibility;

import dev.hearsay.repository.Repository;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The list {@code breaks.txt}: where this build differs from the last release on purpose, each with its upgrade step. */
final class Breaks {
    static final String FILE = Baseline.FOLDER + "breaks.txt";

    private static final Pattern LINE =
            Pattern.compile("(java|commands|settings|spring|http|figures|answers): (.+) => (.+)");
    private static final Pattern STEPS =
            Pattern.compile("^### Before you upgrade\n(.*?)(?=^#{1,3} |\\z)", Pattern.MULTILINE | Pattern.DOTALL);

    private record Break(String part, String difference, String step) {}

    private final List<Break> breaks = new ArrayList<>();

    /** @throws IllegalArgumentException if a line is neither a comment nor a break */
    Breaks(String list) {
        for (String line : list.lines().map(String::strip).toList()) {
            Matcher parts = LINE.matcher(line);
            if (parts.matches()) {
                breaks.add(new Break(parts.group(1), parts.group(2), parts.group(3)));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                throw new IllegalArgumentException(FILE + ": write 'PART: DIFFERENCE => STEP' instead of: " + line);
            }
        }
    }

    static Breaks of(Repository repository) {
        return new Breaks(repository.read(FILE));
    }

    /** Fails unless the list has exactly these differences for that part of the baseline. */
    void assertListed(String part, List<String> differences) {
        List<String> listed = breaks.stream()
                .filter(each -> each.part().equals(part))
                .map(Break::difference)
                .toList();
        Baseline.none(
                """
                This build breaks programs that follow the docs of the last release. Undo that, unless users gain by it. If they do:
                1. Add an upgrade step to CHANGELOG.md, under "## Unreleased" and "### Before you upgrade".
                2. Add these lines to %s, with the step's first words in place of STEP:""".formatted(FILE),
                differences.stream()
                        .filter(difference -> !listed.contains(difference))
                        .map(difference -> part + ": " + difference + " => STEP")
                        .toList());
        Baseline.none(
                "This build does not have these breaks. Delete their lines from " + FILE + ":",
                listed.stream()
                        .filter(difference -> !differences.contains(difference))
                        .map(difference -> part + ": " + difference)
                        .toList());
    }

    /** Returns the steps that the list names and that the changelog lacks since that release. */
    List<String> missingSteps(String changelog, String release) {
        String since = changelog.substring(0, changelog.indexOf("\n## " + release + "\n"));
        List<String> steps = STEPS.matcher(since)
                .results()
                .flatMap(section -> Stream.of(section.group(1).split("(?m)^\\* ")))
                .map(Breaks::plain)
                .toList();
        return breaks.stream()
                .map(Break::step)
                .filter(words -> steps.stream().noneMatch(step -> step.startsWith(plain(words))))
                .distinct()
                .toList();
    }

    private static String plain(String markdown) {
        return markdown.replaceAll("\\]\\([^)]*\\)|[*`\\[]", "");
    }
}
