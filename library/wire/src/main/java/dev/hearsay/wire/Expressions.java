package dev.hearsay.wire;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/**
 * Isolates the code that loads re2j, so that {@link QueryFilters} still works without expressions if an application
 * excludes it.
 */
final class Expressions {
    private Expressions() {}

    static Pattern compile(String expression) {
        try {
            return Pattern.compile(expression);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
        }
    }
}
