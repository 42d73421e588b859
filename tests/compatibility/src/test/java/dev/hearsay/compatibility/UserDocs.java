package dev.hearsay.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The names that a checkout's manual and examples show. Names are matched as words, which errs toward promising too much. */
final class UserDocs {
    private static final Pattern FILE =
            Pattern.compile("docs/.*\\.md|examples/[^/]+/src/.*\\.(java|kt)|(?!tests/|bench/)([^/]+/){0,2}README\\.md");
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final Pattern CREATED = Pattern.compile("(?:new|extends) (?:\\w+\\.)*(\\w+)|(\\w+)::new");

    private final Set<String> words = new HashSet<>();
    private final Set<String> created = new HashSet<>();

    UserDocs(String text) {
        WORD.matcher(text).results().forEach(word -> words.add(word.group()));
        CREATED.matcher(text).results().forEach(type -> created.add(type.group(type.group(1) == null ? 2 : 1)));
    }

    static UserDocs of(Path checkout) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(checkout)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                if (FILE.matcher(checkout.relativize(file).toString().replace('\\', '/'))
                        .matches()) {
                    text.append(Files.readString(file)).append('\n');
                }
            }
        }
        return new UserDocs(text.toString());
    }

    /** Takes the names as class files have them. */
    boolean show(String type, String member) {
        return member.equals("<init>") ? created.contains(type.replaceAll(".*[/$]", "")) : words.contains(member);
    }
}
