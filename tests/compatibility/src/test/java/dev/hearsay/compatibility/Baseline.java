package dev.hearsay.compatibility;

import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** What a release offered, as data: a folder written once, from a checkout of that release, and then never changed. */
final class Baseline {
    /** From the root of the repository. */
    static final String FOLDER = "tests/compatibility/src/test/resources/compatibility/";

    /** The modules with classes that programs may use, by folder. */
    static final List<String> LIBRARIES = List.of(
            "library/core",
            "library/wire",
            "library/api",
            "library/node",
            "library/net",
            "library/gossipsub",
            "library/learning",
            "simulator/gossipsub",
            "simulator/sim",
            "simulator/spark",
            "integrations/cache",
            "integrations/spring-boot-starter");

    private Baseline() {}

    /** Writes the signatures of a release, from its checkout, built. */
    static void writeSignatures(Path release, PublicTypes types, Path checkout) throws IOException {
        Map<String, byte[]> signatures = types.signatures(libraries(checkout));
        for (String module : LIBRARIES) {
            Map<String, byte[]> own = new TreeMap<>(signatures);
            own.keySet().retainAll(ClassFiles.in(compiled(checkout, module)).keySet());
            Files.write(release.resolve(module.replace('/', '-') + ".jar"), ClassFiles.pack(own));
        }
    }

    /** The class files of all libraries of a checkout. */
    static Map<String, byte[]> libraries(Path checkout) {
        Map<String, byte[]> classes = new TreeMap<>();
        LIBRARIES.forEach(module -> classes.putAll(ClassFiles.in(compiled(checkout, module))));
        return classes;
    }

    /** The folders with what each release offered. */
    static List<Path> releases(Path root) {
        try (Stream<Path> folders = Files.list(root.resolve(FOLDER))) {
            return folders.filter(Files::isDirectory).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Copies the files that a release has stored, because whoever opens a store writes to it. Files that end in {@code .gz} are
     * unpacked. Returns the copy's folder.
     */
    static Path copyStored(Path release, Path scratch) throws IOException {
        Path stored = release.resolve("stored");
        Path copy = scratch.resolve(release.getFileName());
        try (Stream<Path> files = Files.walk(stored)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                String name = stored.relativize(file).toString();
                if (name.endsWith(".gz")) {
                    try (InputStream unpacked = new GZIPInputStream(Files.newInputStream(file))) {
                        Files.copy(unpacked, copy.resolve(name.substring(0, name.lastIndexOf('.'))));
                    }
                } else {
                    Files.copy(file, copy.resolve(name));
                }
            }
        }
        return copy;
    }

    /** The signatures that a release offered. */
    static Map<String, byte[]> signatures(Path release) {
        Map<String, byte[]> signatures = new TreeMap<>();
        try (Stream<Path> jars = Files.list(release)) {
            for (Path jar : (Iterable<Path>) jars.filter(file -> file.toString().endsWith(".jar"))::iterator) {
                signatures.putAll(ClassFiles.unpack(Files.readAllBytes(jar)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return signatures;
    }

    /** What the lists of that name have, one for each release, and this build has not. */
    static List<String> gone(Path root, String file, Set<String> now) throws IOException {
        List<String> problems = new ArrayList<>();
        for (Path release : releases(root)) {
            String name = release.getFileName().toString();
            if (name.equals("95988f6") && file.equals("spring.txt")) {
                continue; // It had no starter.
            }
            gone(Files.readAllLines(release.resolve(file)), now)
                    .forEach(line -> problems.add("offered by " + name + ", " + line));
        }
        return problems;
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
                    problems.add("was content with less: " + line);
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
