package dev.hearsay.api.service;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;

/** The rules that several values share. A message names field, value and rule. */
final class Require {
    private static final Pattern HOST =
            Pattern.compile("[\\w.-]+|[\\p{XDigit}.]*:[\\p{XDigit}.]*:[\\p{XDigit}.:]*(%[\\w.-]+)?");

    private Require() {}

    static void range(String what, long value, long least, long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(what + " is " + value + ": must be " + least + " to " + most);
        }
    }

    static void time(String what, Duration value, Duration least, Duration most) {
        if (requireNonNull(value, what + " is null").compareTo(least) < 0 || value.compareTo(most) > 0) {
            throw new IllegalArgumentException(
                    what + " is " + shown(value) + ": must be " + shown(least) + " to " + shown(most));
        }
    }

    private static String shown(Duration time) {
        return time.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }

    static void text(String what, String value, int mostBytes) {
        Bytes utf8 = Bytes.of(requireNonNull(value, () -> what + " is null"));
        if (utf8.length() > mostBytes) {
            throw new IllegalArgumentException(
                    what + " has " + utf8.length() + " bytes: must have at most " + mostBytes);
        }
        if (!utf8.text().equals(value)) {
            throw new IllegalArgumentException(what + " has half a surrogate pair: must be Unicode text");
        }
    }

    static void name(String what, String value, int mostBytes) {
        text(what, value, mostBytes);
        if (value.isBlank()) {
            throw new IllegalArgumentException(what + " is empty: must have 1 to " + mostBytes + " bytes");
        }
        if (value.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(what + " has a control character: must be one line of printable text");
        }
    }

    /** Returns the host without the brackets of an IPv6 address. */
    static String host(String what, String value) {
        name(what, value, 255);
        String bare = value.startsWith("[") && value.endsWith("]") ? value.substring(1, value.length() - 1) : value;
        if (!HOST.matcher(bare).matches()) {
            throw new IllegalArgumentException(
                    what + " is '" + value + "': must be a host name or an IP address, without scheme and port");
        }
        return bare;
    }
}
