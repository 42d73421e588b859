package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.SeedSource;
import dev.hearsay.node.text.HostPort;
import dev.hearsay.wire.WireConfig;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.FileSystemResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class PropertiesTest {
    @Test
    void properties_and_customizers_reach_the_node(@TempDir Path folder) {
        Contexts.runner()
                .withPropertyValues(
                        "hearsay.name=one",
                        "hearsay.advertise=127.0.0.2:9",
                        "hearsay.tags.Zone=a",
                        "hearsay.tags.role=old",
                        "hearsay.label=shop",
                        "hearsay.encrypt=AAAAAAAAAAAAAAAAAAAAAA==",
                        "hearsay.state.file=" + folder.resolve("state.db"),
                        "hearsay.state.sync=true",
                        "hearsay.state.rate=1GB",
                        "hearsay.datacenter=eu",
                        "hearsay.joinTimeout=1s",
                        "hearsay.enabled=yes",
                        "hearsay.registration.tags[0]=v1",
                        "hearsay.cache.any.thing=1")
                .withBean(HearsayCustomizer.class, () -> builder -> builder.tag("role", "new"))
                .run(context -> {
                    Cluster cluster = context.getBean(Cluster.class);
                    assertEquals("one", cluster.self().name());
                    assertThat(cluster.self().address().toString()).endsWith("127.0.0.2:9");
                    assertEquals(
                            Map.of("Zone", "a", "role", "new"), cluster.self().tags());
                    assertEquals("shop", cluster.wire().label().text());
                    assertThat(cluster.wire().keyring()).isNotNull();
                    assertThat(folder.resolve("state.db")).exists();
                });
    }

    @Test
    void variables_are_read_and_those_of_kubernetes_do_no_harm() {
        Map<String, Object> variables =
                Map.of("HEARSAY_NAME", "pod-7", "HEARSAY_TAGS_ZONE", "b", "HEARSAY_SERVICE_PORT", "7946");
        Contexts.runner()
                .withInitializer(context -> context.getEnvironment()
                        .getPropertySources()
                        .addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables)))
                .run(context -> {
                    assertEquals("pod-7", context.getBean(Cluster.class).self().name());
                    assertEquals(
                            Map.of("zone", "b"),
                            context.getBean(Cluster.class).self().tags());
                });
    }

    @ParameterizedTest
    @CsvSource({
        "name, LONG",
        "bind, 7946",
        "bind, 127.0.0.1:70000",
        "bind, http://localhost",
        "advertise, 127.0.0.1:x",
        "seeds, 127.0.0.1:0",
        "seeds, 7946",
        "label, LONG",
        "encrypt, s3cret",
        "encrypt, ''",
        "encrypt-key, s3cret",
        "state.fiel, x",
        "seeds.first, x",
        "bind.port, 1",
        "state.file, target/absent/state.db",
        "state.sync, true",
        "state.rate, 1023",
        "datacenter, two words",
        "drain, -1s",
        "drain, 5000",
        "join-timeout, -1",
        "registration.port, 0",
        "registration.name, LONG",
        "registration.address, a b",
        "registration.tags, LONG"
    })
    void a_wrong_property_ends_the_start_and_is_named(String name, String value) {
        refused("hearsay." + name + "=" + value.replace("LONG", "x".repeat(2000)), "hearsay." + name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"name", "seeds", "encrypt", "tags.zone", "registration.address", "registration.metadata.zone"})
    void an_unset_variable_is_named(String name) {
        Contexts.runner()
                .withPropertyValues("local.server.port=8080", "hearsay." + name + "=a${NO_SUCH_VARIABLE}")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("NO_SUCH_VARIABLE is not set"));
    }

    @Test
    void keylessMemberRefusesASeedSourceBeforeItOpensItsFile(@TempDir Path empty) {
        Contexts.runner()
                .withBean("registry", SeedSource.class, () -> self -> List.of())
                .withPropertyValues("hearsay.state.file=" + empty.resolve("state"))
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("stays on loopback"));
        assertThat(empty).isEmptyDirectory();
    }

    @Test
    void keylessMemberRefusesRemoteSeedsBeforeItOpensItsFile(@TempDir Path empty) {
        Contexts.runner()
                .withPropertyValues("hearsay.seeds=seed.invalid", "hearsay.state.file=" + empty.resolve("state"))
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("stays on loopback"));
        assertThat(empty).isEmptyDirectory();
    }

    @Test
    void a_second_application_on_a_machine_gets_lines_that_work() {
        Contexts.runner().run(first -> {
            int port = first.getBean(Cluster.class).self().address().getPort();
            String[] lines = {"hearsay.bind=127.0.0.1:0", "hearsay.seeds=localhost:" + port};
            Contexts.runner()
                    .withPropertyValues("hearsay.bind=127.0.0.1:" + port)
                    .run(second -> assertThat(second).getFailure().rootCause().hasMessageContainingAll(lines));
            Contexts.runner()
                    .withPropertyValues(lines)
                    .withPropertyValues("hearsay.advertise=127.0.0.1")
                    .run(second ->
                            assertThat(second.getBean(Cluster.class).members()).hasSize(2));
        });
    }

    @Test
    void a_taken_port_and_long_tags_are_named() throws IOException {
        refused("hearsay.tags.a=" + "x".repeat(600), "hearsay.tags");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            refused("hearsay.bind=127.0.0.1:" + taken.getLocalPort(), "hearsay.bind");
        }
    }

    private static void refused(String property, String named) {
        Contexts.runner()
                .withPropertyValues("local.server.port=8080")
                .withPropertyValues(property)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageStartingWith(named + ": ")
                        .hasMessageNotContaining("s3cret"));
    }

    @Test
    void the_report_has_file_and_line(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("my.properties"), "a=b\r\nhearsay.seeds[0]=:1\r\n");
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new PropertiesPropertySourceLoader()
                        .load("file", new FileSystemResource(file))
                        .get(0));
        ConfigurationPropertySources.attach(environment);

        FailureAnalysis report = new InvalidPropertyAnalyzer(environment)
                .analyze(new InvalidPropertyException("hearsay.seeds", "no host"));

        assertThat(report.getAction()).contains("my.properties] - 2:");
    }

    @ParameterizedTest
    @CsvSource({"::, ::, 1", "[::1]:2, ::1, 2", "fd00::5, fd00::5, 1", "my-host, my-host, 1", "10.0.0.1:0, 10.0.0.1, 0"
    })
    void addresses_have_the_forms_of_seeds(String text, String host, int port) {
        assertEquals(new HostPort(host, port), HostPort.parse(text, 1));
    }

    @Test
    void editors_get_a_description_of_each_property() {
        JsonNode properties = new ObjectMapper()
                .readTree(new File("target/classes/META-INF/spring-configuration-metadata.json"))
                .get("properties");

        assertThat(properties.findValuesAsString("name")).contains("hearsay.seeds", "hearsay.state.file");
        assertThat(properties).allMatch(property -> property.has("description"));
        assertThat(properties)
                .filteredOn(property -> property.has("deprecation"))
                .extracting(property -> property.get("name").asString())
                .filteredOn(name -> name.startsWith("hearsay."))
                .isEmpty();
    }

    @Test
    void customizerThatCallsWireKeepsTheKey() {
        HearsayCustomizer compression = builder ->
                builder.wire(WireConfig.PLAIN.toBuilder().compress(true).build());
        Contexts.runner()
                .withPropertyValues("hearsay.encrypt=AAECAwQFBgcICQoLDA0ODw==")
                .withBean("compression", HearsayCustomizer.class, () -> compression)
                .run(context -> assertThat(
                                context.getBean(Cluster.class).stats().get("encrypted"))
                        .hasToString("true"));
    }
}
