package dev.hearsay.compatibility;

import dev.hearsay.repository.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** No test, but a program with their class path: writes the baseline of a release. CONTRIBUTING.md says how to call it. */
class BaselineWriter {
    @Test
    @EnabledIfSystemProperty(named = "baseline", matches = ".+", disabledReason = "writes only when told to")
    void writesWhatAReleaseOffers() throws Exception {
        Repository repository = Repository.here();
        Path checkout = Path.of(System.getProperty("checkout", repository.root().toString()));
        write(repository.root().resolve(Baseline.FOLDER).resolve(System.getProperty("baseline")), checkout);
    }

    private static void write(Path release, Path checkout) throws Exception {
        Files.createDirectories(release);
        PublicTypes types = PublicTypes.parse(Files.readString(release.resolveSibling("public.txt")));
        Baseline.writeSignatures(release, types, checkout);
        Build build = Build.of(checkout);
        Files.write(release.resolve("commands.txt"), CommandLines.of(build));
        Files.write(release.resolve("settings.txt"), AgentSettings.of(build));
        Files.write(release.resolve("spring.txt"), SpringProperties.of(checkout));
        try (AgentRun agent = new AgentRun(build)) {
            Files.write(release.resolve("http.txt"), HttpInterface.of(agent.json("/v1/openapi.json")));
            Files.write(release.resolve("figures.txt"), AgentFigures.of(build, agent));
            Files.write(release.resolve("answers.txt"), CommandAnswers.of(build, agent));
        }
    }
}
