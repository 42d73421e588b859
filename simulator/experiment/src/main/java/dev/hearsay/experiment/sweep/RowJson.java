package dev.hearsay.experiment.sweep;

import dev.hearsay.experiment.report.StableJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A row as a line of JSON, and back. */
public final class RowJson {
    private RowJson() {}

    /** Returns the line, without its end. */
    public static String line(Row row) {
        ObjectNode tree = StableJson.object().put("point", row.point()).put("seed", row.seed());
        return StableJson.line(rest(tree, row));
    }

    /** Adds what a row has besides its place. */
    static ObjectNode rest(ObjectNode tree, Row row) {
        tree.put("traceHash", row.traceHash());
        tree.put("members", row.members());
        tree.put("seconds", row.seconds());
        tree.put("passed", row.passed());
        if (!row.failure().isEmpty()) {
            tree.put("failure", row.failure());
        }
        if (!row.unmet().isEmpty()) {
            ArrayNode unmet = tree.putArray("unmet");
            row.unmet().forEach(unmet::add);
        }
        ObjectNode metrics = tree.putObject("metrics");
        row.metrics().forEach(metrics::put);
        return tree;
    }

    /**
     * Reads a line.
     *
     * @throws SweepException if it is not one; the message says why, not where
     */
    public static Row read(String line) throws SweepException {
        try {
            return read(StableJson.MAPPER.readTree(line));
        } catch (JacksonException e) {
            throw new SweepException("not JSON: " + e.getOriginalMessage());
        }
    }

    static Row read(JsonNode tree) throws SweepException {
        if (!tree.isObject()) {
            throw new SweepException("not an object");
        }
        SortedMap<String, Double> metrics = new TreeMap<>();
        for (Map.Entry<String, JsonNode> metric : tree.path("metrics").properties()) {
            if (!metric.getValue().isNumber()) {
                throw new SweepException("the metric '" + metric.getKey() + "' is not a number");
            }
            metrics.put(metric.getKey(), metric.getValue().numberValue().doubleValue());
        }
        List<String> unmet = new ArrayList<>();
        tree.path("unmet").forEach(text -> unmet.add(text.asString("")));
        return new Row(
                (int) whole(tree, "point"),
                whole(tree, "seed"),
                tree.path("traceHash").asString(""),
                (int) whole(tree, "members"),
                tree.path("seconds").asDouble(0),
                metrics,
                unmet,
                tree.path("failure").asString(""));
    }

    private static long whole(JsonNode tree, String key) throws SweepException {
        JsonNode value = tree.path(key);
        if (!value.isIntegralNumber() || !value.canConvertToLong()) {
            throw new SweepException("has no whole number '" + key + "'");
        }
        return value.asLong();
    }
}
