package dev.hearsay.experiment.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.report.TextSummary;
import dev.hearsay.experiment.run.Progress;
import dev.hearsay.experiment.run.RunResult;
import dev.hearsay.experiment.run.ScenarioRun;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The scenarios that come with Hearsay, with at most 20 members: what they expect comes true. */
@Tag("slow")
class ReadyScenariosTest {
    private static final Variation SMALL = Variation.parse("cluster.members=20");

    @Test
    void there_are_at_least_fifteen_and_each_says_what_it_shows_and_expects() {
        assertTrue(ReadyScenarios.names().size() >= 15);
        for (String name : ReadyScenarios.names()) {
            Scenario scenario = ReadyScenarios.scenario(name);
            assertEquals(name, scenario.name());
            assertTrue(scenario.about().length() > 40, name);
            assertTrue(!scenario.expectations().isEmpty(), name);
        }
    }

    @Test
    void each_passes_with_twenty_members() {
        List<String> failures = ReadyScenarios.names().parallelStream()
                .map(ReadyScenariosTest::failure)
                .filter(Objects::nonNull)
                .toList();
        assertEquals(List.of(), failures);
    }

    private static String failure(String name) {
        boolean small = ReadyScenarios.scenario(name).members().count() < 20;
        Scenario scenario = ScenarioFile.read(name, ReadyScenarios.file(name), small ? List.of() : List.of(SMALL));
        RunResult result = ScenarioRun.run(scenario, scenario.seed(), Progress.SILENT);
        String headline = TextSummary.lines(result, false).get(0);
        if (headline.startsWith(name + ":") || headline.contains("unknown") || headline.contains("≥")) {
            return name + " does not begin with its result: " + headline;
        }
        return result.passed() ? null : name + ": " + result.verdicts() + " " + result.violation();
    }
}
