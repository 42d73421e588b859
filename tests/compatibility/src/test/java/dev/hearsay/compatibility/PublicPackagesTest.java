package dev.hearsay.compatibility;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.release.Library;
import dev.hearsay.repository.Repository;
import dev.hearsay.repository.Repository.TextFile;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;

/** What public.txt lists is told where people and tools look: in the comment of each package, in manifests, and in the Javadoc of a release. */
class PublicPackagesTest {
    private static final String SOURCES = "/src/main/java/";
    private static final String COMMENT = "/package-info.java";

    private final Repository repository = Repository.here();
    private final PublicTypes types = PublicTypes.parse(repository.read(Baseline.FOLDER + "public.txt"));

    @Test
    void commentsOfPackagesTellWhatIsPublic() {
        Map<String, byte[]> classes = Baseline.libraries(repository.root());
        List<String> problems = new ArrayList<>();
        for (TextFile file : repository.text()) {
            int from = file.path().indexOf(SOURCES);
            if (from > 0
                    && file.path().endsWith(COMMENT)
                    && Baseline.LIBRARIES.contains(file.path().substring(0, from))) {
                String folder = file.path()
                        .substring(from + SOURCES.length(), file.path().length() - COMMENT.length());
                String expected = types.comment(folder.replace('/', '.'), classes);
                if (!file.content().replaceAll("\\s+(\\* )?", " ").contains("<p>" + expected)) {
                    problems.add(file.path() + ": <p>" + expected);
                }
            }
        }
        Baseline.none("Readers of a package have to see what they may use. These comments lack:", problems);
    }

    @Test
    void jarsNameTheirPublicPackages() throws IOException {
        List<String> problems = new ArrayList<>();
        for (Library library : Library.published(repository)) {
            if (library.hasCode()) {
                Set<String> offered =
                        types.packages(ClassFiles.in(library.target().resolve("classes")));
                try (JarFile jar = new JarFile(library.jar("").toFile())) {
                    String named = jar.getManifest().getMainAttributes().getValue("Public-Packages");
                    if (!String.join(",", offered).equals(named)) {
                        problems.add(jar.getName() + " has Public-Packages: " + named + ", not "
                                + String.join(",", offered));
                    }
                    ZipEntry module = jar.getEntry("module-info.class");
                    if (module != null && !offered.equals(exports(ModuleDescriptor.read(jar.getInputStream(module))))) {
                        problems.add(jar.getName() + ": its module-info exports other packages than " + offered);
                    }
                }
            }
        }
        Baseline.none("Manifests do not name what public.txt lists:", problems);
    }

    private static Set<String> exports(ModuleDescriptor module) {
        return module.exports().stream().map(ModuleDescriptor.Exports::source).collect(Collectors.toSet());
    }

    @Test
    void javadocShowsExactlyThePublicClasses() throws IOException {
        assumeTrue(Boolean.getBoolean("with.sources.and.javadoc"), "only mvn -Prelease makes it");
        List<String> problems = new ArrayList<>();
        for (Library library : Library.published(repository)) {
            Set<String> offered = library.hasCode() ? publicClasses(library.target()) : Set.of();
            // Maven Central wants a Javadoc jar even of a library with nothing public.
            if (offered.isEmpty()) {
                continue;
            }
            if (offered.contains("dev/hearsay/Hearsay")) {
                for (String module : List.of("api", "core", "wire")) {
                    offered.addAll(publicClasses(repository.root().resolve("library/" + module + "/target")));
                }
            }
            try (JarFile jar = new JarFile(library.jar("-javadoc").toFile())) {
                Set<String> shown = jar.stream()
                        .map(ZipEntry::getName)
                        .filter(name -> name.matches("dev(/[a-z]+)+/[A-Z]\\w*\\.html"))
                        .map(name -> name.replace(".html", ""))
                        .collect(Collectors.toCollection(TreeSet::new));
                offered.stream()
                        .filter(name -> !shown.remove(name))
                        .forEach(name -> problems.add(jar.getName() + " lacks " + name));
                shown.forEach(name -> problems.add(jar.getName() + " shows " + name));
            }
        }
        Baseline.none("The Javadoc's sourceFileIncludes in the root pom are not what public.txt lists:", problems);
    }

    private Set<String> publicClasses(Path target) throws IOException {
        Map<String, byte[]> classes = ClassFiles.in(target.resolve("classes"));
        return classes.keySet().stream()
                .filter(name -> !name.contains("$") && types.held(name) && Signature.visible(name, classes))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
