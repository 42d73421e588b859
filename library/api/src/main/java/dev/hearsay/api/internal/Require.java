package dev.hearsay.api.internal;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;

/** The rules that arguments and settings share. A message names field, value and rule. */
public final class Require {
    private static final Pattern HOST =
            Pattern.compile("[\\w.-]+|[\\p{XDigit}.]*:[\\p{XDigit}.]*:[\\p{XDigit}.:]*(%[\\w.-]+)?");

    private Require() {}

    public static void range(String what, long value, long least, long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(what + " is " + value + ": must be " + least + " to " + most);
        }
    }

    public static int positive(String what, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(what + " is " + value + ": must be at least 1");
        }
        return value;
    }

    public static void size(String what, int bytes, int most) {
        if (bytes > most) {
            throw new IllegalArgumentException(what + " has " + bytes + " bytes: must have at most " + most);
        }
    }

    /** Checks only the length of a name, in UTF-8. */
    public static String length(String what, String name, int mostBytes) {
        int bytes = Bytes.of(name).length();
        if (bytes == 0 || bytes > mostBytes) {
            throw new IllegalArgumentException(what + " has " + bytes + " bytes: must have 1 to " + mostBytes);
        }
        return name;
    }

    public static void time(String what, Duration value, Duration least, Duration most) {
        if (requireNonNull(value, what + " is null").compareTo(least) < 0 || value.compareTo(most) > 0) {
            throw new IllegalArgumentException(
                    what + " is " + shown(value) + ": must be " + shown(least) + " to " + shown(most));
        }
    }

    private static String shown(Duration time) {
        return time.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }

    public static void text(String what, String value, int mostBytes) {
        Bytes utf8 = Bytes.of(requireNonNull(value, () -> what + " is null"));
        size(what, utf8.length(), mostBytes);
        if (!utf8.text().equals(value)) {
            throw new IllegalArgumentException(what + " has half a surrogate pair: must be Unicode text");
        }
    }

    public static void name(String what, String value, int mostBytes) {
        text(what, value, mostBytes);
        if (value.isBlank()) {
            throw new IllegalArgumentException(what + " is empty: must have 1 to " + mostBytes + " bytes");
        }
        if (value.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(what + " has a control character: must be one line of printable text");
        }
    }

    /** Returns the host without the brackets of an IPv6 address. */
    public static String host(String what, String value) {
        name(what, value, 255);
        String bare = value.startsWith("[") && value.endsWith("]") ? value.substring(1, value.length() - 1) : value;
        if (!HOST.matcher(bare).matches()) {
            throw new IllegalArgumentException(
                    what + " is '" + value + "': must be a host name or an IP address, without scheme and port");
        }
        return bare;
    }
}
