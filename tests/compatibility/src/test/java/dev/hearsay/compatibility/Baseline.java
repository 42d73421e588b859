package dev.hearsay.compatibility;

import static org.junit.jupiter.api.Assertions.fail;

import dev.hearsay.repository.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What the last release offered, as data. {@link BaselineWriter} writes it from a checkout of that release. */
final class Baseline {
    /** From the root of the repository. */
    static final String FOLDER = "tests/compatibility/src/test/resources/compatibility/";

    static final String LAST_RELEASE = FOLDER + "last-release/";

    /** The modules with classes that programs may use, by folder. */
    static final List<String> LIBRARIES = List.of(
            "library/core",
            "library/wire",
            "library/api",
            "library/node",
            "library/net",
            "extras/gossipsub",
            "extras/learning",
            "extras/gossipsub-sim",
            "simulator/sim",
            "simulator/spark",
            "integrations/cache",
            "integrations/spring-boot-starter");

    private Baseline() {}

    /** The class files of all libraries of a checkout. */
    static Map<String, byte[]> libraries(Path checkout) {
        Map<String, byte[]> classes = new TreeMap<>();
        LIBRARIES.forEach(module -> classes.putAll(ClassFiles.in(compiled(checkout, module))));
        return classes;
    }

    /** The number of the last release. */
    static String version(Repository repository) {
        return repository.read(LAST_RELEASE + "version.txt").strip();
    }

    /** The classes of the last release, with the members that its docs show. */
    static Map<String, byte[]> signatures(Repository repository) throws IOException {
        return ClassFiles.unpack(Files.readAllBytes(repository.root().resolve(LAST_RELEASE + "signatures.jar")));
    }

    /** Fails if this build lacks a line of the last release's list {@code PART.txt}, unless that is a listed break. */
    static void assertKept(Repository repository, String part, Set<String> now) {
        List<String> before =
                repository.read(LAST_RELEASE + part + ".txt").lines().toList();
        Breaks.of(repository).assertListed(part, gone(before, now));
    }

    /** What users of one list would miss in another. Of what a request needs, it is what the other has more. */
    static List<String> gone(List<String> before, Set<String> now) {
        List<String> problems = new ArrayList<>();
        for (String line : before) {
            if (!line.contains(HttpInterface.NEEDS) && !now.contains(line)) {
                problems.add("gone: " + line);
            }
        }
        for (String line : now) {
            int needs = line.indexOf(HttpInterface.NEEDS);
            if (needs > 0 && !before.contains(line)) {
                String request = line.substring(0, needs);
                if (before.stream().anyMatch(old -> old.startsWith(request))) {
                    problems.add("newly required: " + line);
                }
            }
        }
        return problems;
    }

    /** Fails with all problems, a line for each. */
    static void none(String why, List<String> problems) {
        if (!problems.isEmpty()) {
            fail(why + "\n  " + String.join("\n  ", problems));
        }
    }

    private static Path compiled(Path checkout, String module) {
        return checkout.resolve(module).resolve("target/classes");
    }
}
