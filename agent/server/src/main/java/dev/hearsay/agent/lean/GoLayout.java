package dev.hearsay.agent.lean;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.util.MinimalPrettyPrinter;

/** Indents JSON as Go's {@code MarshalIndent} does. Jackson's own printer can too, but loads 100 more classes. */
public final class GoLayout extends MinimalPrettyPrinter {
    /** Gives a new generator this layout. */
    public static final ObjectWriteContext CONTEXT = new ObjectWriteContext.Base() {
        @Override
        public PrettyPrinter getPrettyPrinter() {
            return new GoLayout();
        }
    };

    private static final long serialVersionUID = 1L;

    private GoLayout() {}

    @Override
    public void beforeObjectEntries(JsonGenerator json) {
        newLine(json, 0);
    }

    @Override
    public void beforeArrayValues(JsonGenerator json) {
        newLine(json, 0);
    }

    @Override
    public void writeObjectNameValueSeparator(JsonGenerator json) {
        json.writeRaw(": ");
    }

    @Override
    public void writeObjectEntrySeparator(JsonGenerator json) {
        newLine(json.writeRaw(','), 0);
    }

    @Override
    public void writeArrayValueSeparator(JsonGenerator json) {
        newLine(json.writeRaw(','), 0);
    }

    @Override
    public void writeEndObject(JsonGenerator json, int entries) {
        (entries == 0 ? json : newLine(json, -1)).writeRaw('}');
    }

    @Override
    public void writeEndArray(JsonGenerator json, int values) {
        (values == 0 ? json : newLine(json, -1)).writeRaw(']');
    }

    private static JsonGenerator newLine(JsonGenerator json, int levels) {
        return json.writeRaw('\n')
                .writeRaw("  ".repeat(json.streamWriteContext().getNestingDepth() + levels));
    }
}
