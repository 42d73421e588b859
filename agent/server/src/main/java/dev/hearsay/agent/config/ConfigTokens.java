package dev.hearsay.agent.config;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** The tokens of a configuration file, one at a time, in JSON's terms. A syntax error is a {@link JacksonException}. */
interface ConfigTokens {
    /** Moves to the next token. Returns null at the end of the file. */
    @Nullable JsonToken next();

    JsonToken current();

    /** Returns the current key or value as it is written, without quotes and escapes. */
    String text();

    /** Returns the value of the current number. */
    Number number();

    /** Returns the last key of the object that contains the current token; null if there is none. */
    @Nullable String key();

    /** Returns the line on which the current token begins. */
    int line();

    /** Returns how many objects and lists are open. */
    int depth();

    /** Returns whether the current text is the name of one of YAML's aliases. */
    default boolean isAlias() {
        return false;
    }

    /** The tokens of JSON. */
    record Json(JsonParser parser) implements ConfigTokens {
        @Override
        public @Nullable JsonToken next() {
            return parser.nextToken();
        }

        @Override
        public JsonToken current() {
            return parser.currentToken();
        }

        @Override
        public String text() {
            return parser.getString();
        }

        @Override
        public Number number() {
            return parser.getNumberValue();
        }

        @Override
        public @Nullable String key() {
            return parser.currentName();
        }

        @Override
        public int line() {
            return parser.currentTokenLocation().getLineNr();
        }

        @Override
        public int depth() {
            return parser.streamReadContext().getNestingDepth();
        }
    }
}
