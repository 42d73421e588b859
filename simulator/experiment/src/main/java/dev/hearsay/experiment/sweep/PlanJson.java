package dev.hearsay.experiment.sweep;

import dev.hearsay.experiment.report.StableJson;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A plan as JSON: the file {@code sweep.json}, and the head of {@code results.json}. */
final class PlanJson {
    /** What the files are written in; another number is another form. */
    static final String FORMAT = "hearsay-sweep-1";

    private PlanJson() {}

    /** Returns the form that is hashed. */
    static String canonical(Plan plan) {
        return StableJson.line(tree(plan));
    }

    /** Returns the content of {@code sweep.json}. */
    static String file(Plan plan) {
        ObjectNode tree = tree(plan);
        tree.put("fingerprint", plan.fingerprint());
        return StableJson.pretty(tree);
    }

    static ObjectNode tree(Plan plan) {
        ObjectNode tree = StableJson.object();
        tree.put("format", FORMAT);
        tree.put("scenario", plan.scenario());
        tree.put("seeds", plan.seeds().show());
        ArrayNode axes = tree.putArray("vary");
        for (Axis axis : plan.axes()) {
            ObjectNode node = axes.addObject();
            node.put("path", axis.path());
            ArrayNode values = node.putArray("values");
            axis.values().forEach(values::add);
        }
        tree.put("text", plan.text());
        return tree;
    }

    /**
     * Reads what {@link #tree} made.
     *
     * @param place the file, for errors
     */
    static Plan read(String place, JsonNode tree) throws SweepException {
        String format = tree.path("format").asString("");
        if (!format.equals(FORMAT)) {
            throw new SweepException(place + " is not in the form " + FORMAT
                    + (format.isEmpty() ? "" : " but in " + format) + ": it is not of a sweep, or of another release");
        }
        List<Axis> axes = new ArrayList<>();
        for (JsonNode axis : tree.path("vary")) {
            List<String> values = new ArrayList<>();
            axis.path("values").forEach(value -> values.add(value.asString("")));
            axes.add(new Axis(text(place, axis, "path"), values));
        }
        Plan plan = Plan.of(
                text(place, tree, "scenario"),
                text(place, tree, "text"),
                axes,
                Seeds.parse(text(place, tree, "seeds")));
        String fingerprint = tree.path("fingerprint").asString("");
        if (!fingerprint.isEmpty() && !fingerprint.equals(plan.fingerprint())) {
            throw new SweepException(place + " was changed by hand: its fingerprint is that of another sweep");
        }
        return plan;
    }

    /** Reads a required text. */
    private static String text(String place, JsonNode tree, String key) throws SweepException {
        JsonNode value = tree.path(key);
        if (!value.isString()) {
            throw new SweepException(place + " has no text '" + key + "'");
        }
        return value.asString();
    }
}
