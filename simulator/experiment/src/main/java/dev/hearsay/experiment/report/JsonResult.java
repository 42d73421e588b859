package dev.hearsay.experiment.report;

import dev.hearsay.experiment.run.RunResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.annotation.JsonAppend;
import tools.jackson.databind.json.JsonMapper;

/**
 * A result as JSON, and back. The names are those of {@link RunResult}; before them stands {@code format}. Equal results give
 * equal bytes, and what is read back is equal to what was written. Thread-safe.
 */
public final class JsonResult {
    /** The form of the file. A change that an older reader would misunderstand gets the next number. */
    public static final int FORMAT = 1;

    private static final String FORMAT_FIELD = "format";

    private static final ObjectMapper MAPPER = JsonMapper.builderWithJackson2Defaults()
            .addMixIn(RunResult.class, FormatFirst.class)
            .enable(SerializationFeature.INDENT_OUTPUT, SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .enable(
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .build();

    private JsonResult() {}

    /** Writes a result; the stream stays open. */
    public static void write(RunResult result, OutputStream out) throws IOException {
        try {
            MAPPER.writer()
                    .without(StreamWriteFeature.AUTO_CLOSE_TARGET)
                    .withAttribute(FORMAT_FIELD, FORMAT)
                    .writeValue(out, result);
        } catch (JacksonException e) {
            throw e.getCause() instanceof IOException stream ? stream : new IOException(e);
        }
        out.write('\n');
        out.flush();
    }

    /**
     * Reads a result.
     *
     * @param source what to call it in an error: the name of the file
     * @throws ResultException if it is not a result, or has another {@code format}
     * @throws IOException if it cannot be read
     */
    public static RunResult read(String source, InputStream in) throws IOException {
        try (JsonParser parser = MAPPER.createParser(in)) {
            if (parser.nextToken() != JsonToken.START_OBJECT || !FORMAT_FIELD.equals(parser.nextName())) {
                throw new ResultException(source + ": this is not the result of a run: '{ \"format\"' must come first");
            }
            if (parser.nextToken() != JsonToken.VALUE_NUMBER_INT
                    || parser.getBigIntegerValue().bitLength() > 31
                    || parser.getIntValue() != FORMAT) {
                throw new ResultException(source + ": its format is " + parser.getString() + ", this version reads "
                        + FORMAT + ": run its scenario again, or use the version that wrote it");
            }
            if (parser.nextToken() != JsonToken.PROPERTY_NAME) {
                throw new ResultException(source + ": nothing follows the format");
            }
            return MAPPER.readerFor(RunResult.class).readValue(parser);
        } catch (JacksonException e) {
            if (e.getCause() instanceof IOException stream) {
                throw stream;
            }
            // Leave out which of Jackson's settings caused the refusal.
            String rule = e.getOriginalMessage().replaceAll(" \\(index [0-9]+\\); .*", "");
            throw new ResultException(source + place(e) + ": " + rule);
        }
    }

    private static String place(JacksonException e) {
        TokenStreamLocation at = e.getLocation();
        String line = at == null || at.getLineNr() < 1 ? "" : ":" + at.getLineNr();
        String path = e.getPath().isEmpty() ? "" : ": " + e.getPathReference().replaceAll("[\\w.$]+\\[\"", "[\"");
        return line + path;
    }

    @JsonAppend(attrs = @JsonAppend.Attr(FORMAT_FIELD), prepend = true)
    private interface FormatFirst {}
}
