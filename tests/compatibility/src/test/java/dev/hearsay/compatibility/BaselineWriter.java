package dev.hearsay.compatibility;

import dev.hearsay.repository.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** No test, but a program with their class path: replaces the baseline with that of a release. RELEASING.md says how to call it. */
class BaselineWriter {
    @Test
    @EnabledIfSystemProperty(named = "checkout", matches = ".+", disabledReason = "writes only when told to")
    void writesWhatAReleaseOffers() throws Exception {
        Repository repository = Repository.here();
        Path checkout = Path.of(System.getProperty("checkout"));
        Path release = Files.createDirectories(repository.root().resolve(Baseline.LAST_RELEASE));
        String pom = Files.readString(checkout.resolve("pom.xml"));
        Files.writeString(
                release.resolve("version.txt"), pom.replaceFirst("(?s).*?<revision>(.*?)</revision>.*", "$1\n"));
        PublicTypes types = PublicTypes.parse(repository.read(Baseline.FOLDER + "public.txt"));
        Files.write(
                release.resolve("signatures.jar"),
                ClassFiles.pack(types.shown(Baseline.libraries(checkout), UserDocs.of(checkout))));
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
