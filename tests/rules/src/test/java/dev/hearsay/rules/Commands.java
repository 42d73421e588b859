package dev.hearsay.rules;

import dev.hearsay.repository.Repository.TextFile;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds commands in a document that fail on a Mac, where readers paste them into an interactive zsh. */
final class Commands {
    private static final Pattern FENCED = Pattern.compile("(?ms)^ *```(\\w*)\n(.*?)^ *```$");
    private static final Pattern SINGLE_QUOTED = Pattern.compile("\\\\.|'[^']*'");
    private static final Pattern QUOTED = Pattern.compile("\\\\.|'[^']*'|\"[^\"]*\"");
    private static final Pattern HERE_DOCUMENT = Pattern.compile("(?ms)<<'(\\w+)'$.*?^\\1$");

    private static final Trap COMMENT =
            new Trap(QUOTED, "(^|\\s)#", "zsh passes a comment to the command. Explain the command in prose");
    private static final List<Trap> TRAPS = List.of(
            COMMENT,
            new Trap(QUOTED, "(?<!\\$)\\?|\\[\\S", "zsh reads ? and [ as a pattern, or counts an array from 1"),
            new Trap(SINGLE_QUOTED, "(?<!\\$)!\\w", "the shell reads ! as a reference to its history"));

    /** Port 5000 or 7000, also with a variable as its last digit. */
    private static final Pattern AIRPLAY = Pattern.compile("(:|port[= ])[57]00(0\\b|\\$)");

    private Commands() {}

    /** A pattern that must not occur in a command, outside of the text that {@code quoting} matches. */
    private record Trap(Pattern quoting, String pattern, String reason) {
        Stream<String> findIn(String line) {
            boolean found = Pattern.compile(pattern)
                    .matcher(quoting.matcher(line).replaceAll("''"))
                    .find();
            return found ? Stream.of(reason + ": " + line.strip()) : Stream.empty();
        }
    }

    /** An indented block may also show output, so only its comments count. */
    static Stream<String> thatZshMisreads(TextFile document) {
        Stream<String> fenced = FENCED.matcher(document.content())
                .results()
                .filter(block -> block.group(1).matches("sh|bash|shell"))
                .flatMap(block ->
                        HERE_DOCUMENT.matcher(block.group(2)).replaceAll("").lines())
                .flatMap(line -> TRAPS.stream().flatMap(trap -> trap.findIn(line)));
        Stream<String> indented = FENCED.matcher(document.content())
                .replaceAll("")
                .lines()
                .filter(line -> line.matches(" {4}[^\\s#].*\\s# .*"))
                .flatMap(COMMENT::findIn);
        return Stream.concat(fenced, indented).map(problem -> document.path() + ": " + problem);
    }

    static Stream<String> withAirPlaysPorts(TextFile document) {
        return document.lines().stream()
                .filter(line -> AIRPLAY.matcher(line).find())
                .map(line -> document.path() + ": AirPlay listens on the ports 5000 and 7000: " + line.strip());
    }
}
