package dev.hearsay.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.repository.Repository;
import dev.hearsay.repository.Repository.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Applies {@code deploy/set-owner} to a copy of this repository's poms, documents and deployment files. */
@Tag("slow")
@Tag("landing")
class SetOwnerTest {
    private static final String SCRIPT = "deploy/set-owner";
    private static final String REPOSITORY = "https://github.com/Acme/gossip";
    private static final Repository ORIGINAL = Repository.here();
    private static final List<TextFile> FILES = ORIGINAL.text().stream()
            .filter(file -> file.path().matches(".*\\.md|.*pom\\.xml|deploy/.*"))
            .toList();

    @TempDir
    Path copy;

    @BeforeEach
    void copyFiles() throws IOException {
        for (TextFile file : FILES) {
            Path target = copy.resolve(file.path());
            Files.createDirectories(target.getParent());
            Files.writeString(target, file.content());
        }
    }

    @Test
    void nothing_names_the_former_owner_or_calls_the_project_unpublished() throws Exception {
        setOwner();

        String group = Pattern.quote(Library.GROUP);
        String domain = ORIGINAL.read("pom.xml").split("<home>https://|</home>", 3)[1];
        assertEquals(List.of(), linesWith(">" + group + "<|" + group + ":hearsay|" + Pattern.quote(domain)));
        assertEquals(
                List.of(), linesWith("(?i)not (yet )?on Maven Central|no \\w+ is published|nothing has been uploaded"));
    }

    @ParameterizedTest
    @CsvSource({
        "pom.xml, <groupId>com.acme</groupId>",
        "pom.xml, <home>https://gossip.acme.test</home>",
        "pom.xml, <repository.url>https://github.com/Acme/gossip</repository.url>",
        "pom.xml, AnnotatedPackages=dev.hearsay",
        "deploy/packaging/pom.xml, &lt;packages@gossip.acme.test&gt;",
        "README.md, com.acme:hearsay:",
        "README.md, import dev.hearsay.Hearsay;",
        "README.md, git clone https://github.com/Acme/gossip.git && cd gossip",
        "README.md, (https://github.com/Acme/gossip/issues)",
        "docs/get-started/quickstart-java.md, git clone https://github.com/Acme/gossip.git",
        "docs/get-started/quickstart-spring.md, central.sonatype.com/artifact/com.acme/hearsay",
        "docs/run/install.md, (https://github.com/Acme/gossip/releases)",
        "docs/run/kubernetes-agents.md, oci://ghcr.io/acme/charts/hearsay"
    })
    void a_file_gets_the_new_names_and_keeps_the_java_packages(String path, String text) throws Exception {
        setOwner();
        assertTrue(read(path).contains(text), path + " lacks " + text);
    }

    @Test
    void a_second_run_replaces_the_names_of_the_first() throws Exception {
        setOwner();
        run(
                0,
                "--group=io.github.bo",
                "--domain=bo.github.io/h",
                "--repository=https://github.com/bo/h",
                "--email=bo@b.test");
        assertEquals(List.of(), linesWith("(?i)com\\.acme|acme\\.test|(github.com|ghcr.io)/acme"));
    }

    @Test
    void the_check_passes_only_with_all_files_up_to_date() throws Exception {
        assertTrue(run(1, "--check", "--repository=" + REPOSITORY).contains("pom.xml does not name"));
        setOwner();
        run(0, "--check", "--repository=" + REPOSITORY);

        Files.writeString(copy.resolve("new.md"), "<!-- set-owner: bugs -->\n");
        assertTrue(run(1, "--check", "--repository=" + REPOSITORY).contains("new.md: not up to date"));
    }

    @ParameterizedTest
    @CsvSource({
        "acme, acme.test, https://github.com/a/b, group id",
        "com.acme, https://acme.test, https://github.com/a/b, domain",
        "com.acme, acme.test, https://github.com/a/b.git, repository",
        "com.acme, a.github.io/b, https://github.com/a/b, e-mail address"
    })
    void a_malformed_name_changes_nothing(String group, String domain, String repository, String wrong)
            throws Exception {
        String said = run(1, "--group=" + group, "--domain=" + domain, "--repository=" + repository);
        assertTrue(said.contains("cannot be the " + wrong), said);
        assertEquals(ORIGINAL.read("pom.xml"), read("pom.xml"));
    }

    private void setOwner() throws Exception {
        run(0, "--group=com.acme", "--domain=gossip.acme.test", "--repository=" + REPOSITORY);
    }

    private String run(int exitCode, String... arguments) throws Exception {
        List<String> command =
                new ArrayList<>(List.of("python3", copy.resolve(SCRIPT).toString()));
        command.addAll(List.of(arguments));
        Process script = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(script.getInputStream().readAllBytes(), UTF_8);
        assertEquals(exitCode, script.waitFor(), said);
        return said;
    }

    private List<String> linesWith(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<String> found = new ArrayList<>();
        for (TextFile file : FILES) {
            read(file.path())
                    .lines()
                    .filter(pattern.asPredicate())
                    .forEach(line -> found.add(file.path() + ": " + line));
        }
        return found;
    }

    private String read(String path) throws IOException {
        return Files.readString(copy.resolve(path));
    }
}
