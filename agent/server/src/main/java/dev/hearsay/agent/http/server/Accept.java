package dev.hearsay.agent.http.server;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The content types that a client accepts, with their weights (RFC 9110, section 12.5.1). */
public final class Accept {
    private static final String ANY = "*/*";
    /** A parameter's quoted value, which may hold commas and semicolons. */
    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");

    /** By type without parameters, in the client's order; 0 for what it does not take. */
    private final Map<String, Double> weights = new LinkedHashMap<>();

    /** Parses the header. Without one, the client accepts anything. */
    Accept(@Nullable String header) {
        String ranges = header == null || header.isBlank()
                ? ANY
                : QUOTED.matcher(header).replaceAll("");
        for (String range :
                ranges.toLowerCase(Locale.ROOT).replaceAll("\\s", "").split(",", -1)) {
            if (!range.isEmpty()) {
                weights.merge(range.split(";", 2)[0], quality(range), Math::max);
            }
        }
    }

    private static double quality(String range) {
        int at = range.indexOf(";q=");
        try {
            return at < 0 ? 1 : Double.parseDouble(range.substring(at + 3).split(";", 2)[0]);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** Returns the accepted types, the best first. Equal weights keep the client's order. */
    public List<String> types() {
        return weights.entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether the client names the first type, and gives the other no higher weight. */
    public boolean prefers(String type, String other) {
        double weight = weights.getOrDefault(type, 0.0);
        return weight > 0 && weight >= weight(other);
    }

    private double weight(String type) {
        String range = type.substring(0, type.indexOf('/')) + "/*";
        return weights.getOrDefault(type, weights.getOrDefault(range, weights.getOrDefault(ANY, 0.0)));
    }
}
