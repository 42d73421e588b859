package dev.hearsay.agent.state;

import dev.hearsay.agent.lean.GoLayout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.json.JsonFactory;

/** Serf's tags file: a JSON object of texts. */
public final class TagsFile {
    private final Path file;
    private final ReplacedFile replaced;

    /** The file need not exist yet. Two agents must not share it. An agent that finds another's content logs that. */
    public TagsFile(Path file) {
        this.file = file;
        this.replaced = new ReplacedFile(file);
    }

    /**
     * Reads its tags; none if it does not exist.
     *
     * @throws IOException if it cannot be read or holds something else; one line, without the file's name
     */
    public Map<String, String> read() throws IOException {
        return Files.exists(file) ? SmallJsonFile.read(file, TagsFile::tags) : Map.of();
    }

    /** Replaces its content, in Serf's layout and with mode 0600. */
    public void save(Map<String, String> tags) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JsonGenerator json =
                JsonFactory.builderWithJackson2Defaults().build().createGenerator(GoLayout.CONTEXT, out)) {
            json.writeStartObject();
            for (Map.Entry<String, String> tag : new TreeMap<>(tags).entrySet()) {
                json.writeStringProperty(tag.getKey(), tag.getValue());
            }
            json.writeEndObject();
        }
        replaced.replace(out.toByteArray());
    }

    private static Map<String, String> tags(JsonParser parser) throws IOException {
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            throw new IOException("it must be a JSON object of texts, {\"key\": \"value\"}");
        }
        Map<String, String> tags = new TreeMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String key = parser.currentName();
            if (parser.nextToken() != JsonToken.VALUE_STRING) {
                throw new IOException("the value of '" + key + "' must be a text, at "
                        + SmallJsonFile.place(parser.currentTokenLocation()));
            }
            tags.put(key, parser.getString());
        }
        return tags;
    }
}
