package dev.hearsay.agent.config;

import dev.hearsay.agent.lean.JsonErrors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.io.ContentReference;

/** Adds advice to Jackson's syntax errors, which name only the unexpected token. */
final class JsonAdvice {
    private static final Pattern UNEXPECTED = Pattern.compile("^Unexpected character \\('(.)'");

    /** Jackson names the option that would allow the mistake, and no user can set it. */
    private static final String PARSER_OPTION = "( \\(not recognized as one since |: enable `).*";

    private JsonAdvice() {}

    /** Returns the complaint in one line, with advice if the mistake is a common one. */
    static String with(JacksonException e) {
        String line = JsonErrors.cause(e).lines().findFirst().orElse("").replaceFirst(PARSER_OPTION, "");
        if (e.processor() instanceof JsonParser parser) {
            // Jackson's description of the unclosed bracket has no line.
            TokenStreamLocation open = parser.streamReadContext().startLocation(ContentReference.unknown());
            line = line.replaceFirst("\\[Source: .*]", "line " + open.getLineNr() + ", column " + open.getColumnNr());
        }
        Matcher unexpected = UNEXPECTED.matcher(line);
        String advice = unexpected.find() ? about(unexpected.group(1)) : "";
        if (line.startsWith("Unrecognized token")) {
            advice = "a text needs double quotes; true, false and null are lower case";
        } else if (line.startsWith("Illegal unquoted character")) {
            advice = "a text ends on its line, with a double quote";
        }
        return advice.isEmpty() ? line : line + "; " + advice;
    }

    private static String about(String character) {
        return switch (character) {
            case "/", "#" -> "JSON has no comments: leave them out, or write YAML";
            case "'", "\u201C", "\u201D", "\u201E" -> "write straight double quotes";
            case "}", "]" -> "remove the trailing comma";
            default -> "";
        };
    }
}
