package dev.hearsay.spring;

import java.time.Duration;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A property ends the start. Unlike Boot's own exception, it does not print the value, which may be a key. */
final class InvalidPropertyException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}]+)}");

    private final String property;

    InvalidPropertyException(String property, @Nullable String reason) {
        super(property + ": " + reason);
        this.property = property;
    }

    String property() {
        return property;
    }

    /** Runs a step that uses a property, and names the property if the step refuses it. */
    static <T> T naming(String property, Supplier<T> step) {
        try {
            return step.get();
        } catch (IllegalArgumentException e) {
            throw new InvalidPropertyException(property, e.getMessage());
        }
    }

    /** Returns the value, unless it has a placeholder. Boot passes on those that it cannot resolve. */
    static <T> T requireResolved(String property, T value) {
        Matcher placeholder = PLACEHOLDER.matcher(value.toString());
        if (placeholder.find()) {
            String name = placeholder.group(1);
            throw new InvalidPropertyException(
                    property, name + " is not set. Set it, or give a default as in ${" + name + ":value}");
        }
        return value;
    }

    /** Returns a time to wait, if it is plausible. */
    static Duration requireWait(String property, Duration time) {
        if (time.isNegative() || time.compareTo(Duration.ofMinutes(10)) > 0) {
            throw new InvalidPropertyException(property, "must be 0s to 10m. A number without a unit means seconds");
        }
        return time;
    }
}
