package dev.hearsay.compatibility;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The properties of the starter and the cache, as IDEs show them: a line for each, with its type. */
final class SpringProperties {
    private SpringProperties() {}

    static Set<String> of(Path checkout) throws IOException {
        Set<String> lines = new TreeSet<>();
        for (String module : List.of("integrations/spring-boot-starter", "integrations/cache")) {
            Path metadata = checkout.resolve(module + "/target/classes/META-INF/spring-configuration-metadata.json");
            for (JsonNode property :
                    new ObjectMapper().readTree(metadata.toFile()).path("properties")) {
                lines.add(property.path("name").asString() + ": "
                        + property.path("type").asString());
            }
        }
        return lines;
    }
}
