package dev.hearsay.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.repository.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;

/** Nothing is missing in what is published, and nothing in it leads back to this repository. */
class ReleaseTest {
    /** Named here, so that one that falls off the list is missed. */
    private static final List<String> ARTIFACTS = List.of(
            "hearsay-bom",
            "hearsay-core",
            "hearsay-wire",
            "hearsay-api",
            "hearsay-node",
            "hearsay",
            "hearsay-cache",
            "hearsay-sim",
            "hearsay-gossipsub",
            "hearsay-gossipsub-sim",
            "hearsay-learning",
            "hearsay-spring-boot-starter");

    /** What Maven Central asks of each, and readers of its page look for. */
    private static final List<String> ELEMENTS =
            List.of("name", "description", "url", "licenses", "developers", "scm", "groupId", "artifactId", "version");

    private static final Pattern HEARSAY_VERSION = Pattern.compile(
            "<artifactId>hearsay(?!-example|-beside-|-bench-|-clients-)[\\w-]*</artifactId>\\s*<version>([^<]*)|"
                    + Pattern.quote(Library.GROUP) + ":hearsay[\\w-]*:([\\w.-]+)|<hearsay\\.version>([^<]*)");

    /** {@code ... (io.netty:netty-common:4.2.20.Final - https://netty.io)} */
    private static final Pattern THIRD_PARTY = Pattern.compile("\\(([\\w.-]+:[\\w.-]+:[\\w.-]+) - [^)]*\\)");

    private static final Pattern PURL = Pattern.compile("\"purl\" : \"pkg:maven/([\\w.-]+/[\\w.-]+@[\\w.-]+)");

    private final Repository repository = Repository.here();
    private final List<Library> published = Library.published(repository);

    @Test
    void what_is_published_is_complete() {
        assertEquals(ARTIFACTS, published.stream().map(Library::artifact).toList());
        TreeSet<String> deployed = new TreeSet<>();
        for (String module : repository.modules()) {
            if (repository.read(module + "/pom.xml").contains("<maven.deploy.skip>false<")) {
                deployed.add(repository.root().resolve(module).resolve("target").toString());
            }
        }
        assertEquals(
                new TreeSet<>(
                        published.stream().map(library -> "" + library.target()).toList()),
                deployed,
                "the modules with maven.deploy.skip=false, and those that library/bom/pom.xml lists");
    }

    @Test
    void each_pom_says_what_a_stranger_needs() throws IOException {
        List<String> problems = new ArrayList<>();
        for (Library library : published) {
            String pom = Files.readString(library.pom());
            ELEMENTS.stream()
                    .filter(element -> !pom.contains("\n  <" + element))
                    .forEach(element -> problems.add(library.artifact() + " has no " + element));
            for (String ours : List.of("<parent>", "${", "<scope>test")) {
                if (pom.contains(ours)) {
                    problems.add(library.artifact() + " has " + ours);
                }
            }
            if (library.hasCode() && !pom.contains("<artifactId>jspecify</artifactId>")) {
                problems.add(library.artifact() + " hides from compilers and checkers what may be null");
            }
        }
        assertEquals(List.of(), problems);
    }

    @Test
    void each_jar_has_its_licence_and_a_name_as_a_module() throws IOException {
        List<String> problems = new ArrayList<>();
        for (Library library : published) {
            if (library.hasCode()) {
                try (JarFile jar = new JarFile(library.jar("").toFile())) {
                    if (jar.getEntry("META-INF/LICENSE") == null) {
                        problems.add(jar.getName() + " has no licence");
                    }
                    if (jar.getEntry("module-info.class") == null
                            && jar.getManifest().getMainAttributes().getValue("Automatic-Module-Name") == null) {
                        problems.add(jar.getName() + " has no name as a module");
                    }
                }
            }
        }
        assertEquals(List.of(), problems);
    }

    @Test
    void sources_and_javadoc_belong_to_each_jar() throws IOException {
        assumeTrue(Boolean.getBoolean("with.sources.and.javadoc"), "only mvn -Prelease makes them");
        for (Library library : published) {
            if (library.hasCode()) {
                holds(library.jar("-sources"), ".*/package-info\\.java");
                holds(library.jar("-javadoc"), "index\\.html");
            }
        }
    }

    private static void holds(Path jar, String entry) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            assertTrue(file.stream().anyMatch(each -> each.getName().matches(entry)), jar + " has no " + entry);
        }
    }

    /** Of the program, in which all libraries are one jar: whose work they are, for people and for programs. */
    @Test
    void the_program_names_the_libraries_in_it() throws IOException {
        try (JarFile jar = new JarFile(
                repository.root().resolve("agent/cli/target/hearsay.jar").toFile())) {
            Set<String> forPeople = bundledLibraries(jar);
            assertTrue(
                    forPeople.size() > 20 && forPeople.toString().contains("io.netty:netty-common:"),
                    forPeople::toString);
            assertTrue(text(jar, "META-INF/licenses/re2j.txt").contains("The Go Authors"));
            assumeFalse(
                    "offline=true".equals(System.getProperty("maven.mode")),
                    "the list for programs is only made with a network");
            Set<String> forPrograms = found(PURL, text(jar, "META-INF/sbom/hearsay.cdx.json"));
            forPrograms.removeIf(library -> library.startsWith(Library.GROUP + ":"));
            assertEquals(forPeople, forPrograms);
        }
    }

    /** Returns {@code group:artifact:version} of each library that the build has put into the agent's jar. */
    static Set<String> bundledLibraries(JarFile jar) throws IOException {
        return found(THIRD_PARTY, text(jar, "META-INF/THIRD-PARTY.txt"));
    }

    private static Set<String> found(Pattern pattern, String text) {
        Set<String> found = new TreeSet<>();
        pattern.matcher(text)
                .results()
                .forEach(each -> found.add(each.group(1).replace('/', ':').replace('@', ':')));
        return found;
    }

    static String text(JarFile jar, String entry) throws IOException {
        ZipEntry there = jar.getEntry(entry);
        assertTrue(there != null, jar.getName() + " has no " + entry);
        return new String(jar.getInputStream(there).readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void documents_and_examples_name_the_version_that_there_is() {
        String version = Library.version(repository);
        List<String> problems = new ArrayList<>();
        repository.text().stream()
                .filter(file -> file.path().endsWith(".md") || file.path().endsWith("pom.xml"))
                .forEach(file -> HEARSAY_VERSION
                        .matcher(file.content())
                        .results()
                        .map(ReleaseTest::named)
                        .filter(named -> !named.equals(version) && !named.startsWith("${"))
                        .forEach(named ->
                                problems.add(file.path() + " names " + named + ", the version is " + version)));
        assertEquals(List.of(), problems);
    }

    @Test
    void the_spring_quick_start_uses_the_boot_of_the_build() {
        String version = repository.read("pom.xml").split("</?spring-boot.version>", 3)[1];
        assertTrue(
                repository.read("docs/get-started/quickstart-spring.md").contains("<version>" + version + "<"),
                "the quick start should use Spring Boot " + version);
    }

    private static String named(MatchResult found) {
        return found.group(1) != null ? found.group(1) : found.group(2) != null ? found.group(2) : found.group(3);
    }
}
