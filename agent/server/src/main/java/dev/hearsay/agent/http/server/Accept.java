package dev.hearsay.agent.http.server;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.eclipse.jetty.http.QuotedQualityCSV;
import org.jspecify.annotations.Nullable;

/** In which forms a client takes an answer, and which it would rather have: the header of RFC 9110, section 12.5.1. */
public final class Accept {
    private static final String ANY = "*/*";

    /** By type without parameters, in the client's order; 0 for what it does not take. */
    private final Map<String, Double> weights = new LinkedHashMap<>();

    /**
     * What the header says.
     *
     * @param header null if the client does not say: it takes anything
     */
    Accept(@Nullable String header) {
        QuotedQualityCSV values = new QuotedQualityCSV();
        values.addValue(header == null || header.isBlank() ? ANY : header);
        for (QuotedQualityCSV.QualityValue each : values.getQualityValues()) {
            String type = each.getValue().split(";", 2)[0].trim().toLowerCase(Locale.ROOT);
            weights.merge(type, each.getWeight(), Math::max);
        }
    }

    /** All it takes, the best first; those it likes as much in its own order. */
    public List<String> types() {
        return weights.entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether it names the first type and does not like the other one more. */
    public boolean prefers(String type, String other) {
        double weight = weights.getOrDefault(type, 0.0);
        return weight > 0 && weight >= weight(other);
    }

    private double weight(String type) {
        String range = type.substring(0, type.indexOf('/')) + "/*";
        return weights.getOrDefault(type, weights.getOrDefault(range, weights.getOrDefault(ANY, 0.0)));
    }
}
