package dev.hearsay.experiment.report;

import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.io.NumberOutput;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** JSON that is the same on every machine and every JDK, byte for byte. */
public final class StableJson {
    /** Formats numbers by itself, so that the files do not depend on the JDK. */
    public static final ObjectMapper MAPPER = JsonMapper.builderWithJackson2Defaults()
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private StableJson() {}

    /** Returns an empty object. */
    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** Formats a tree in one line, without a line end. */
    public static String line(JsonNode tree) {
        return MAPPER.writeValueAsString(tree);
    }

    /** Formats a tree with indentation and a final line end. */
    public static String pretty(JsonNode tree) {
        // Not the platform's line ends.
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n"));
        return MAPPER.writer().with(printer).writeValueAsString(tree) + "\n";
    }

    /** Formats a number as JSON does, for files that are not JSON. */
    public static String number(double value) {
        String text = NumberOutput.toString(value, true);
        return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
    }
}
