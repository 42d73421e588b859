package dev.hearsay.agent.lean;

import dev.hearsay.agent.PlainText;
import java.io.StringWriter;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/** Jackson, set to Go's layout and escapes. Apart from {@link GoJson}, so that Jackson loads only when JSON is printed. */
final class GoFormat {
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .characterEscapes(new Escapes())
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE, JsonWriteFeature.WRITE_NAN_AS_STRINGS)
            .build();

    private GoFormat() {}

    static String indented(Object value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(GoLayout.CONTEXT, text)) {
            JsonValues.write(value, json);
        }
        return text.toString();
    }

    /** Go's escapes, and one for each other character that could command a terminal. */
    private static final class Escapes extends CharacterEscapes {
        private static final long serialVersionUID = 1L;

        private final int[] ascii = standardAsciiEscapesForJSON();

        Escapes() {
            for (char c : "\b\f\u007f<>&".toCharArray()) {
                ascii[c] = ESCAPE_STANDARD;
            }
        }

        @Override
        public int[] getEscapeCodesForAscii() {
            return ascii;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int c) {
            return PlainText.isControl((char) c) ? new SerializedString(PlainText.line(Character.toString(c))) : null;
        }
    }
}
