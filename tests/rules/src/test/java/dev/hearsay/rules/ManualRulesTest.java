package dev.hearsay.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.repository.Repository;
import dev.hearsay.repository.Repository.TextFile;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** This repository's manual stays connected and consistent. */
class ManualRulesTest {
    private static final Repository REPOSITORY = Repository.here();
    private static final List<TextFile> FILES = REPOSITORY.text();
    private static final List<TextFile> DOCUMENTS =
            FILES.stream().filter(file -> file.path().endsWith(".md")).toList();
    private static final Links LINKS = new Links(REPOSITORY.root(), DOCUMENTS);
    private static final List<String> ABOUT_RELEASES = List.of("docs/migrate/upgrading.md");
    private static final List<String> MEASUREMENTS = List.of("docs/reference/performance.md");

    @Test
    void linksLeadToFilesAndHeadingsThatExist() {
        none(DOCUMENTS.stream().flatMap(LINKS::deadLinks));
    }

    @Test
    void pagesNamedInCodeAndMessagesExist() {
        // LinksTest names missing pages on purpose, and the stored files of earlier releases never change.
        none(FILES.stream()
                .filter(file -> !file.name().equals("LinksTest.java"))
                .filter(file -> !file.path().startsWith("tests/compatibility/src/test/resources/stored/"))
                .flatMap(LINKS::deadMentions));
    }

    /** Every user of a machine can list the arguments of its processes. */
    @Test
    void noRecipePutsASecretOnACommandLine() {
        String secret = ".*((-(encrypt|rpc-auth|http-token|install|use|remove)=|Bearer |from-literal=\\w+=)\"?\\$"
                + "|hearsay .*-(encrypt=KEY|(rpc-auth|http-token)=TOKEN)).*";
        none(Stream.concat(DOCUMENTS.stream(), REPOSITORY.java("agent/cli", "main").stream())
                .flatMap(file -> file.lines().stream()
                        .filter(line -> line.matches(secret))
                        .map(line -> file.path() + " should take the secret from a file: " + line)));
    }

    @Test
    void theIndexListsEveryPage() {
        String index = REPOSITORY.read("docs/README.md");
        none(under("docs/")
                .filter(page -> !page.path().equals("docs/README.md"))
                .filter(page -> !index.contains("](" + page.path().substring("docs/".length()) + ")"))
                .map(page -> "docs/README.md does not list " + page.path()));
    }

    @Test
    void theManualUsesNoRetiredTerm() {
        none(manual().flatMap(Wording::retiredTerms));
    }

    @Test
    void noPageNeedsADesignNote() {
        none(manual().flatMap(Wording::linksToDesignNotes));
    }

    @Test
    void theArchitectureLinksEveryDesignNote() {
        String architecture = REPOSITORY.read("ARCHITECTURE.md");
        none(DOCUMENTS.stream()
                .filter(note -> note.path().contains("/design/"))
                .filter(note -> !architecture.contains("](" + note.path() + ")"))
                .map(note -> "ARCHITECTURE.md does not link " + note.path()));
    }

    @Test
    void onlyTheTableOfFormatsNamesCommits() {
        none(DOCUMENTS.stream()
                .filter(page -> !page.path().equals("tests/compatibility/README.md"))
                .flatMap(page -> page.lines().stream()
                        .filter(line -> line.matches(".*`(?=\\d*[a-f])(?=[a-f]*\\d)[0-9a-f]{7,10}[`/].*"))
                        .map(line -> page.path() + " should name a release by its number: " + line)));
    }

    @Test
    void onlyThePagesOnUpgradesNameEarlierReleases() {
        none(manual().filter(page -> !ABOUT_RELEASES.contains(page.path()))
                .flatMap(page -> page.lines().stream()
                        .filter(line -> Documents.namesRelease(withoutLabelsOfFigures(page, line)))
                        .map(line -> page.path() + " should leave this to docs/migrate/upgrading.md: " + line)));
    }

    /** A measured figure says which release it is from. */
    private static String withoutLabelsOfFigures(TextFile page, String line) {
        return MEASUREMENTS.contains(page.path()) ? line.replaceAll("\\b(from|on) 0\\.\\d(\\.\\d)?", "") : line;
    }

    @Test
    void onlyThePerformancePageSaysWhatAnIdleNodeCosts() {
        none(Stream.of("docs/", "bench/", "library/", "ARCHITECTURE.md")
                .flatMap(ManualRulesTest::under)
                .filter(page -> !page.path().equals("docs/reference/performance.md"))
                .flatMap(page -> page.lines().stream()
                        .filter(Documents::statesIdleCost)
                        .map(line ->
                                page.path() + " should link to docs/reference/performance.md instead of: " + line)));
    }

    @ParameterizedTest
    @CsvSource({
        "killed, `kill -9`",
        "hung, `SIGSTOP`",
        "message, message",
        "sends, idle B/s",
        "millicores, idle millicores"
    })
    void theReadmeRepeatsTheMeasuredComparison(String readmeRow, String measuredColumn) {
        List<List<String>> readme = Documents.table(REPOSITORY.read("README.md"), "How it compares");
        List<List<String>> measured =
                Documents.table(REPOSITORY.read("docs/reference/performance.md"), "Beside other systems");
        int column = measured.get(0).indexOf(measuredColumn);
        for (int i = 1; i < readme.get(0).size(); i++) {
            String system = readme.get(0).get(i);
            assertEquals(
                    row(measured, system).get(column),
                    row(readme, readmeRow).get(i).replace(" B/s", ""),
                    system);
        }
    }

    private static List<String> row(List<List<String>> table, String word) {
        return table.stream()
                .filter(row -> row.get(0).contains(word))
                .findFirst()
                .orElseThrow();
    }

    private static Stream<TextFile> manual() {
        return Stream.concat(under("docs/"), under("README.md"));
    }

    private static Stream<TextFile> under(String path) {
        return DOCUMENTS.stream().filter(document -> document.path().startsWith(path));
    }

    private static void none(Stream<String> problems) {
        assertEquals("", String.join("\n", problems.toList()));
    }
}
