package dev.hearsay.compatibility;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hearsay.repository.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What people call, ask and configure, in each release, this build has, too. What is new needs no change here. */
@Tag("slow")
@Tag("landing")
class AgentOffersTest {
    private static final String KEEP =
            " Scripts, files and dashboards of users depend on it, and docs/migrate/compatibility.md promises that it "
                    + "stays. Keep the old one beside the new one:";

    private final Path root = Repository.here().root();
    private final Build build = Build.underTest();

    @Test
    void everyCommandFlagAndExitCodeIsThere() throws Exception {
        Baseline.none(
                "The command line has lost something: a command, a flag, a word that it takes, or an exit code." + KEEP,
                Baseline.gone(root, "commands.txt", CommandLines.of(build)));
    }

    @Test
    void everySettingIsThereAndMeansTheSame() throws Exception {
        Baseline.none(
                "The agent's settings have lost something: a key, a flag, a kind of value, or a default." + KEEP,
                Baseline.gone(root, "settings.txt", AgentSettings.of(build)));
    }

    @Test
    void everyPropertyOfSpringIsThere() throws IOException {
        Baseline.none(
                "The starter or the cache has lost a property, or its type." + KEEP,
                Baseline.gone(root, "spring.txt", SpringProperties.of(root)));
    }

    @Test
    void anAgentAnswersAndTellsWhatItDid() throws Exception {
        try (AgentRun agent = new AgentRun(build)) {
            Set<String> http = HttpInterface.of(agent.json("/v1/openapi.json"));
            Set<String> figures = AgentFigures.of(build, agent);
            Set<String> answers = CommandAnswers.of(build, agent);
            assertAll(
                    () -> Baseline.none(
                            "HTTP has lost something: a route, a parameter, a field, or its type." + KEEP,
                            Baseline.gone(root, "http.txt", http)),
                    () -> Baseline.none(
                            "Figures are gone: of /metrics, of 'hearsay info', or of statsd." + KEEP,
                            Baseline.gone(root, "figures.txt", figures)),
                    () -> Baseline.none(
                            "What commands answer to programs has lost something: a field, its type, or an exit code."
                                    + KEEP,
                            Baseline.gone(root, "answers.txt", answers)));
        }
    }

    @Test
    void whatIsGoneIsNamedAndWhatIsNewIsNot() {
        assertEquals(
                List.of("gone: members -name=..."),
                Baseline.gone(List.of("members", "members -name=..."), Set.of("members", "members -zone=...")));
    }

    @Test
    void aRequestHasToSayNoMoreThanBefore() throws IOException {
        List<String> before = List.copyOf(request("[]"));
        assertEquals(List.of(), Baseline.gone(before, request("[]")));
        assertEquals(List.of(), Baseline.gone(List.copyOf(request("[\"name\"]")), request("[]")));
        assertEquals(
                List.of("was content with less: POST /v1/events takes application/json needs .name"),
                Baseline.gone(before, request("[\"name\"]")));
    }

    private static Set<String> request(String required) throws IOException {
        return HttpInterface.of(new ObjectMapper().readTree("""
                        {"paths": {"/v1/events": {"post": {"requestBody": {"content": {"application/json": {"schema":
                        {"type": "object", "properties": {"name": {"type": "string"}}, "required": %s}}}}}}}}
                        """.formatted(required)));
    }
}
