package dev.hearsay.rules;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.hearsay.repository.Repository;
import dev.hearsay.repository.Repository.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The house rules, applied to this repository. Each message says what to do and why; CONTRIBUTING.md lists them. */
@Tag("slow")
@Tag("landing")
class TidyTest {
    /** What a program wrote or will read byte for byte. */
    private static final Pattern GOLDEN = Pattern.compile("/resources/|src/test/transcripts/");

    /** Where applications meet virtual time: this never runs in a browser, and has what applications have, as executors and futures. */
    private static final DescribedPredicate<JavaClass> FIXTURE =
            JavaClass.Predicates.resideInAnyPackage("dev.hearsay.sim.cluster", "dev.hearsay.sim.junit");

    private final Repository repository = Repository.here();

    @Test
    void modulesDependInOneDirection() {
        none(Direction.betweenModules(classesByModule()));
    }

    @Test
    void theCoresComponentsCallEachOtherInOneDirection() {
        none(Direction.insideCore(classes("library/core")));
    }

    @Test
    void noClassesOfTheCoreInDifferentPackagesNeedEachOther() {
        none(Direction.circles(classes("library/core")));
    }

    @Test
    void noClassesOfTheWireOrOfGossipSubInDifferentPackagesNeedEachOther() {
        none(Direction.circles(classes("library/wire")));
        none(Direction.circles(classes("extras/gossipsub")));
    }

    @Test
    void theCoreTouchesNoClockNoChanceAndNoOutside() {
        none(BannedApis.check(classes("library/core")));
    }

    @Test
    void theSimulatorsEngineTouchesNoClockNoChanceAndNoOutside() {
        none(BannedApis.check(classes("simulator/sim").that(DescribedPredicate.not(FIXTURE))));
        none(BannedApis.check(classes("simulator/epidemic")));
        none(BannedApis.check(classes("simulator/lab").that(JavaClass.Predicates.resideInAPackage("..spread"))));
    }

    @Test
    void theGossipSubRouterAndItsSimulatorFollowTheCoresRules() {
        DescribedPredicate<JavaClass> machine =
                JavaClass.Predicates.resideInAnyPackage("dev.hearsay.gossipsub.router", "dev.hearsay.gossipsub.sim");
        for (String module : List.of("extras/gossipsub", "extras/gossipsub-sim")) {
            none(BannedApis.check(classes(module).that(machine)));
            none(HashOrder.check(repository.java(module, "main").stream()
                    .filter(file -> file.path().matches(".*/gossipsub/(router|sim)/.*"))
                    .toList()));
        }
    }

    @Test
    void whatApplicationsAreTestedWithReadsNoClockAndHasNoChanceOrOrderOfItsOwn() {
        none(BannedApis.checkFixture(classes("simulator/sim").that(FIXTURE)));
    }

    @Test
    void noTraceHangsOnTheOrderOfAHashContainer() {
        none(HashOrder.check(repository.java("library/core", "main")));
        none(HashOrder.check(repository.java("simulator/sim", "main")));
        none(HashOrder.check(repository.java("simulator/epidemic", "main")));
        none(HashOrder.check(repository.java("simulator/lab", "main")));
    }

    @Test
    void everyPackageSaysWhatItIsFor() {
        repository.modules().stream()
                .filter(repository::isOurs)
                .forEach(module -> none(Comments.packages(repository.java(module, "main"))));
    }

    /** A stack trace, a search or a design note often has only the simple name. */
    @Test
    void noTwoClassesOfTheLibraryShareAName() {
        Map<String, String> pathByName = new LinkedHashMap<>();
        List<String> problems = new ArrayList<>();
        for (TextFile file : repository.allJava()) {
            if (file.path().matches("library/[^/]+/src/main/.*/[A-Z]\\w*\\.java")) {
                String other = pathByName.putIfAbsent(file.name(), file.path());
                if (other != null) {
                    problems.add(file.path() + " has the same name as " + other + ". Rename one that is internal.");
                }
            }
        }
        assertTrue(pathByName.size() > 1, "no classes found: a rule that looks at nothing proves nothing");
        none(problems);
    }

    @Test
    void everyOpenPointNamesItsIssue() {
        none(Comments.openPoints(repository.text()));
    }

    @Test
    void nothingNamesAPlaceOnOneMachine() {
        none(Comments.workplaces(repository.text()));
    }

    @Test
    void noTabsAndNoBlanksAtTheEndOfLines() {
        none(Comments.blanks(repository.text().stream()
                .filter(f ->
                        !f.path().equals("LICENSE") && !GOLDEN.matcher(f.path()).find())
                .toList()));
    }

    @Test
    void testsThatStartProcessesShareNoLoopbackAddress() {
        none(LoopbackAddresses.check(repository.allJava()));
    }

    @Test
    void testsThatDocumentsNameExist() {
        none(Documents.tests(markdown(), repository.allJava()));
    }

    @Test
    void theArchitecturePagePlacesEveryModuleAndNamesTypesThatExist() {
        none(Documents.modules(repository.read("ARCHITECTURE.md"), repository.modules()));
        none(Documents.types(
                new TextFile("ARCHITECTURE.md", repository.read("ARCHITECTURE.md")),
                Documents.typeNames(repository.allJava())));
    }

    @Test
    void theArchitecturePageHasARowForEveryPackageOfTheNodeAndTheSocketDriver() {
        String page = repository.read("ARCHITECTURE.md");
        Map.of("node", "Inside the node", "net", "Inside the socket driver").forEach((module, heading) -> {
            String section = page.split("\n## " + heading + "\n", 2)[1].split("\n## ", 2)[0];
            Pattern described = Pattern.compile("/dev/hearsay/" + module + "/(\\w+)/package-info");
            none(repository.java("library/" + module, "main").stream()
                    .flatMap(file -> described.matcher(file.path()).results())
                    .map(match -> match.group(1))
                    .filter(name -> !section.contains("\n| `" + name + "` |"))
                    .map(name -> "ARCHITECTURE.md has no row for the package " + module + "." + name + ".")
                    .toList());
        });
    }

    @Test
    void everyModuleWithMainClassesIsBuiltBeforeTheseTests() {
        String pom = repository.read("tests/repository/pom.xml") + repository.read("tests/rules/pom.xml");
        // The libraries of a program with a parent of its own would mix with ours; its place in the list of modules has
        // to do.
        none(repository.modules().stream()
                .filter(module -> repository.isOurs(module))
                .filter(module ->
                        Files.isDirectory(repository.root().resolve(module).resolve("src/main")))
                .filter(module -> !pom.contains("<artifactId>" + repository.artifact(module) + "</artifactId>"))
                .map(module ->
                        "tests/repository does not depend on " + module + ", so these tests may judge old classes.")
                .toList());
    }

    private List<TextFile> markdown() {
        return repository.text().stream().filter(f -> f.path().endsWith(".md")).toList();
    }

    private Map<String, JavaClasses> classesByModule() {
        Map<String, JavaClasses> all = new LinkedHashMap<>();
        for (String module : repository.modules()) {
            if (Files.isDirectory(compiled(module).resolve("dev"))) {
                all.put(module, classes(module));
            }
        }
        assertTrue(all.size() > 1, "no compiled modules found: the direction of nothing proves nothing");
        return all;
    }

    private JavaClasses classes(String module) {
        JavaClasses classes = new ClassFileImporter().importPath(compiled(module));
        assertTrue(
                !classes.isEmpty(),
                "no classes in " + compiled(module) + ": a rule that looks at nothing proves nothing");
        return classes;
    }

    private Path compiled(String module) {
        return repository.root().resolve(module).resolve("target/classes");
    }

    private static void none(List<String> problems) {
        if (!problems.isEmpty()) {
            fail(Stream.concat(Stream.of(problems.size() + " to put right:"), problems.stream())
                    .reduce((a, b) -> a + "\n  " + b)
                    .orElseThrow());
        }
    }
}
