package dev.hearsay.agent.lean;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;

/** The parts of a message about JSON that Jackson has refused. */
public final class JsonErrors {
    private JsonErrors() {}

    /** Returns Jackson's complaint. What Jackson calls a property is a field in all other messages. */
    public static String cause(JacksonException e) {
        return String.valueOf(e.getOriginalMessage())
                .replace(" property name", " field name")
                .replaceFirst("(?s)^Duplicate Object property \"(.*)\"", "Duplicate field '$1'");
    }

    /** Returns a prefix such as "line 3, column 7: "; empty if the place is unknown, as for an exceeded limit. */
    public static String place(@Nullable TokenStreamLocation at) {
        return at == null || at.getLineNr() < 1 ? "" : "line " + at.getLineNr() + ", column " + at.getColumnNr() + ": ";
    }
}
