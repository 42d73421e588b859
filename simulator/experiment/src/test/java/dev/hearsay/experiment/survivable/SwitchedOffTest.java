package dev.hearsay.experiment.survivable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.fuzz.Fuzzer;
import dev.hearsay.experiment.survivable.Exclusion.Issue;
import dev.hearsay.experiment.survivable.Exclusion.Limit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class SwitchedOffTest {
    private static final Path ROOT = Path.of("../..");
    private static final SwitchedOff LISTED = SwitchedOff.listed();
    private static final int MAX_DRAWS = 100_000;
    private static final int MAX_RUNS = 200;

    @ParameterizedTest
    @EnumSource
    void caseNamesAPassageOfTheManualOrAnIssueWithWhichItStillFails(Exclusion excluded) throws IOException {
        if (excluded.ground instanceof Issue issue) {
            assertStillFails(excluded, issue);
        } else {
            String passage = ((Limit) excluded.ground).passage();
            assertFalse(passage.contains("known-issues.md"), excluded + " is a fault, not a limit: make it an Issue");
            assertExists(passage);
        }
    }

    private static void assertStillFails(Exclusion excluded, Issue issue) {
        SwitchedOff others = LISTED.except(List.of(excluded.key()));
        boolean fails = scripts(others)
                .filter(script ->
                        others.matching(script, Exclusion.Effect.NOT_DRAWN).isEmpty())
                .filter(excluded::appliesTo)
                .limit(MAX_RUNS)
                .flatMap(script ->
                        SurvivableRun.run(script).violation().orElse("").lines().limit(1))
                .anyMatch(Pattern.compile(issue.symptom()).asPredicate());
        assertTrue(fails, excluded + " of issue " + issue.number() + " no longer fails: delete it from Exclusion");
    }

    private static void assertExists(String passage) throws IOException {
        String[] parts = passage.split("#", 2);
        List<String> anchors = Files.readAllLines(ROOT.resolve(parts[0])).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9 -]", "")
                        .strip()
                        .replace(' ', '-'))
                .toList();
        assertTrue(anchors.contains(parts[1]), passage + " is not among " + anchors);
    }

    @ParameterizedTest
    @EnumSource
    void listedCaseIsEitherNotDrawnOrWaived(Exclusion excluded) {
        scripts(LISTED)
                .limit(MAX_RUNS)
                .forEach(script -> assertEquals(excluded.appliesTo(script), script.waives(excluded), script::describe));
    }

    @Test
    void onlyKnownFaultsCanBeSwitchedOn() {
        SwitchedOff rest = LISTED.except(LISTED.names()).except(LISTED.limits());
        assertEquals(List.of(), rest.names());
        assertEquals(LISTED.limits(), rest.limits());
    }

    private static Stream<Script> scripts(SwitchedOff off) {
        return LongStream.range(0, MAX_DRAWS).mapToObj(place -> RandomScript.draw(Fuzzer.number(1, place), off));
    }
}
