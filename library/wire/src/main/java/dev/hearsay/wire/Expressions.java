package dev.hearsay.wire;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/** All that needs re2j to be loaded: where an application has excluded it, {@link QueryFilters} goes on without expressions. */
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
