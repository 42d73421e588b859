package dev.hearsay.compatibility;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.repository.Repository;
import dev.hearsay.repository.Repository.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What the docs of the last release show still compiles and links, and the docs of this build show only public classes. */
class SignaturesTest {
    private static final Pattern JAVA = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final Pattern TYPE = Pattern.compile("(?<![\\w.\"])[A-Z][a-z]\\w*");

    private final Repository repository = Repository.here();
    private final PublicTypes types = PublicTypes.parse(repository.read(Baseline.FOLDER + "public.txt"));
    private final Map<String, byte[]> classes = Baseline.libraries(repository.root());

    @Test
    void programsThatFollowTheDocsOfTheLastReleaseCompileAndLink() throws IOException {
        Map<String, byte[]> before = Baseline.signatures(repository);
        assertFalse(before.isEmpty(), "the baseline has no signatures");
        Breaks.of(repository).assertListed("java", SignatureComparison.missing(before, types.signatures(classes)));
    }

    @Test
    void publicSignaturesMentionWhatIsOnTheList() {
        List<String> problems = new ArrayList<>(types.unlisted(classes));
        problems.addAll(types.empty(classes.keySet()));
        Baseline.none("public.txt does not say what is public:", problems);
    }

    @Test
    void examplesUseWhatIsPublic() {
        TreeSet<String> problems = new TreeSet<>();
        for (String module : repository.modules()) {
            Path compiled = repository.root().resolve(module).resolve("target/classes");
            // One with a parent of its own may not be built yet.
            if (module.startsWith("examples/") && (repository.isOurs(module) || Files.isDirectory(compiled))) {
                ClassFiles.in(compiled)
                        .forEach((name, file) -> Signature.mentions(file).stream()
                                .filter(used -> classes.containsKey(used) && !types.held(used))
                                .forEach(used -> problems.add(module + ": " + name + " uses " + used)));
            }
        }
        Baseline.none(
                "Examples show what others may do, so they use nothing but what public.txt offers:",
                List.copyOf(problems));
    }

    @Test
    void documentsShowWhatIsPublic() {
        Map<String, String> internal = new TreeMap<>();
        for (String name : classes.keySet()) {
            if (!name.contains("$") && Signature.visible(name, classes)) {
                internal.put(name.substring(name.lastIndexOf('/') + 1), name);
            }
        }
        internal.keySet()
                .removeIf(simple ->
                        classes.keySet().stream().anyMatch(name -> name.endsWith("/" + simple) && types.held(name)));
        List<String> problems = new ArrayList<>();
        for (TextFile page : repository.text()) {
            if (page.path().endsWith(".md")) {
                Matcher code = JAVA.matcher(page.content());
                while (code.find()) {
                    Matcher type = TYPE.matcher(code.group(1));
                    while (type.find()) {
                        if (internal.containsKey(type.group())) {
                            problems.add(page.path() + " shows " + internal.get(type.group()));
                        }
                    }
                }
            }
        }
        Baseline.none(
                "What documents show to programmers is public. Add it to public.txt, or show something else:",
                problems);
    }
}
