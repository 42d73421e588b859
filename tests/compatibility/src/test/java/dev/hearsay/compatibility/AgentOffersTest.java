package dev.hearsay.compatibility;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.repository.Repository;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/** What people call, ask and configure, in the last release, this build has, too. What is new needs no change here. */
@Tag("slow")
@Tag("landing")
class AgentOffersTest {
    private final Repository repository = Repository.here();
    private final Build build = Build.underTest();

    @Test
    void everyCommandFlagAndExitCodeIsThere() throws Exception {
        Baseline.assertKept(repository, "commands", CommandLines.of(build));
    }

    @Test
    void everySettingIsThereAndMeansTheSame() throws Exception {
        Baseline.assertKept(repository, "settings", AgentSettings.of(build));
    }

    @Test
    void everyPropertyOfSpringIsThere() throws IOException {
        Baseline.assertKept(repository, "spring", SpringProperties.of(repository.root()));
    }

    @Test
    void anAgentAnswersAndTellsWhatItDid() throws Exception {
        try (AgentRun agent = new AgentRun(build)) {
            Set<String> http = HttpInterface.of(agent.json("/v1/openapi.json"));
            Set<String> figures = AgentFigures.of(build, agent);
            Set<String> answers = CommandAnswers.of(build, agent);
            assertAll(
                    () -> Baseline.assertKept(repository, "http", http),
                    () -> Baseline.assertKept(repository, "figures", figures),
                    () -> Baseline.assertKept(repository, "answers", answers));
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
                List.of("newly required: POST /v1/events takes application/json needs .name"),
                Baseline.gone(before, request("[\"name\"]")));
    }

    private static Set<String> request(String required) throws IOException {
        return HttpInterface.of(new ObjectMapper().readTree("""
                        {"paths": {"/v1/events": {"post": {"requestBody": {"content": {"application/json": {"schema":
                        {"type": "object", "properties": {"name": {"type": "string"}}, "required": %s}}}}}}}}
                        """.formatted(required)));
    }
}
