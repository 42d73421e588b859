package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.api.Cluster;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;

/** Loads the guide's properties for production and for tests, from the files that the guide names. */
@Tag("slow")
class GuidePropertiesTest {
    private static final Path GUIDE = Path.of("../../docs/build/spring.md");
    private static final String FENCE = "```properties";
    private static final String KEY = "EBESExQVFhcYGRobHB0eHw==";

    @TempDir
    private Path resources;

    @Test
    void testsStayOutOfARunningCluster() {
        Contexts.runner().withPropertyValues("hearsay.encrypt=" + KEY).run(context -> {
            Cluster production = context.getBean(Cluster.class);
            runTestContext(
                    production,
                    member -> {
                        assertThat(member.members()).hasSize(1);
                        assertThat(production.members()).hasSize(1);
                    },
                    "GOSSIP_KEY=" + KEY);
        });
    }

    @Test
    void testsNeedNoProductionKeyAndListenOnLoopback() {
        Contexts.runner()
                .run(context -> runTestContext(
                        context.getBean(Cluster.class),
                        member -> assertThat(
                                        member.self().address().getAddress().isLoopbackAddress())
                                .isTrue()));
    }

    private void runTestContext(Cluster production, Consumer<Cluster> check, String... variables) throws IOException {
        String guide = Files.readString(GUIDE)
                .replace(
                        "shop-gossip",
                        "127.0.0.1:" + production.self().address().getPort());
        copyBlock(guide, "In production", "application.properties");
        copyBlock(guide, "src/test/resources/config/application.properties", "config/application.properties");
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {resources.toUri().toURL()}, getClass().getClassLoader())) {
            new ApplicationContextRunner()
                    .withClassLoader(loader)
                    .withInitializer(GuidePropertiesTest::hideSystemProperties)
                    .withInitializer(new ConfigDataApplicationContextInitializer())
                    .withConfiguration(AutoConfigurations.of(HearsayAutoConfiguration.class))
                    .withPropertyValues(variables)
                    .run(context -> {
                        check.accept(context.getBean(Cluster.class));
                        assertThat(context.getBean(HearsayProperties.class).seeds())
                                .isEmpty();
                        assertThat(context.getEnvironment().getProperty("spring.application.name"))
                                .isEqualTo("orders");
                    });
        }
    }

    /** The build sets {@code hearsay.seeds} to the number of random seeds, which would override both files. */
    private static void hideSystemProperties(ConfigurableApplicationContext context) {
        context.getEnvironment().getPropertySources().remove("systemProperties");
    }

    private void copyBlock(String guide, String introduction, String file) throws IOException {
        assertThat(guide).contains(introduction);
        int start = guide.indexOf(FENCE, guide.indexOf(introduction)) + FENCE.length();
        Path target = resources.resolve(file);
        Files.createDirectories(target.getParent());
        Files.writeString(target, guide.substring(start, guide.indexOf("```", start)));
    }
}
