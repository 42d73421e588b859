package dev.hearsay.release;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a reader of the README copies first.
 *
 * @param maven a dependency, for a pom
 * @param gradle the same, for a build script
 * @param program a compact source file
 * @param printed the lines that the README shows below it, in the order of the alphabet
 */
record Snippet(String maven, String gradle, String program, List<String> printed) {
    static Snippet of(String readme) {
        return new Snippet(
                first("(?ms)^```xml\n(.*?)^```$", readme),
                first("(implementation\\(.*?\\))", readme),
                first("(?ms)^```java\n(.*?)^```$", readme),
                sorted(first("(?ms)^```java\n.*?^```text\n(.*?)^```$", readme)));
    }

    /** The class of a compact source file is named after the file. */
    String mainClass() {
        return "Starts";
    }

    /** The same at another address, as the one that it names may be in use. */
    Snippet at(String address) {
        return new Snippet(
                maven,
                gradle,
                program.replace("127.0.0.1", address),
                sorted(String.join("\n", printed).replace("127.0.0.1", address)));
    }

    private static List<String> sorted(String lines) {
        return lines.lines().sorted().toList();
    }

    private static String first(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        if (!found.find()) {
            throw new AssertionError("README.md has nothing like " + pattern + ": what does a stranger copy?");
        }
        return found.group(1);
    }
}
