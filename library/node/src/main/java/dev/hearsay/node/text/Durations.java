package dev.hearsay.node.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Durations as Go writes them: {@code 500ms}, {@code 1m30s}, {@code 1.5h} or {@code 0}. The units {@code min} and
 * {@code d}, and a space before a unit, are accepted too.
 */
public final class Durations {
    private static final Pattern PART =
            Pattern.compile("([0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)\\s*(ns|us|µs|ms|s|min|m|h|d)");

    /** A guess, far above any real duration. Converting a number costs the square of its length. */
    private static final int MAX_CHARS = 1000;

    private Durations() {}

    /** Reads a duration, rounded to nanoseconds. Empty if the text is none, or exceeds 292 years. */
    public static Optional<Duration> read(String text) {
        if (text.equals("0")) {
            return Optional.of(Duration.ZERO);
        }
        if (text.isEmpty() || text.length() > MAX_CHARS) {
            return Optional.empty();
        }
        Matcher part = PART.matcher(text);
        BigDecimal nanos = BigDecimal.ZERO;
        for (int end = 0; end < text.length(); end = part.end()) {
            if (!part.region(end, text.length()).lookingAt()) {
                return Optional.empty();
            }
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unitNanos(part.group(2)))));
        }
        return nanos.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0
                ? Optional.empty()
                : Optional.of(
                        Duration.ofNanos(nanos.setScale(0, RoundingMode.HALF_UP).longValueExact()));
    }

    /**
     * Reads a duration above zero.
     *
     * @throws IllegalArgumentException if the text is none; the message is the rule
     */
    public static Duration parse(String text) {
        return read(text)
                .filter(duration -> !duration.isZero())
                .orElseThrow(() ->
                        new IllegalArgumentException("write numbers with units, as 500ms, 30s or 1m30s; above zero"));
    }

    /** Returns whether the text is a duration of zero, such as {@code 0} or {@code 0s}. */
    public static boolean isZero(String text) {
        return read(text).filter(Duration::isZero).isPresent();
    }

    /** Formats a duration, cut to milliseconds: {@code 30s}, {@code 1.5s}, {@code 200ms}. */
    public static String text(Duration duration) {
        long millis = duration.toMillis();
        if (millis < 1000) {
            return millis + "ms";
        }
        return millis % 1000 == 0 ? millis / 1000 + "s" : millis / 1000.0 + "s";
    }

    private static long unitNanos(String unit) {
        return switch (unit) {
            case "ns" -> 1;
            case "us", "µs" -> 1_000;
            case "ms" -> 1_000_000;
            case "s" -> 1_000_000_000L;
            case "m", "min" -> 60_000_000_000L;
            case "h" -> 3_600_000_000_000L;
            default -> 86_400_000_000_000L;
        };
    }
}
