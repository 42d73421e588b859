package dev.hearsay.experiment.compare;

import dev.hearsay.experiment.compare.Comparison.AtPoint;
import dev.hearsay.experiment.report.StableJson;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A comparison for programs. What is infinite or unknown is null. */
public final class ComparisonJson {
    private ComparisonJson() {}

    /** Formats the whole comparison, with line ends. */
    public static String show(Comparison comparison) {
        ObjectNode tree = StableJson.object();
        tree.put("format", "hearsay-comparison-1");
        tree.put("worse", comparison.worse());
        side(tree.putObject("before"), comparison.before());
        side(tree.putObject("after"), comparison.after());
        tree.put("level", Correction.LEVEL);
        tree.put("least", comparison.least());
        tree.put("tests", comparison.tests());
        points(tree.putArray("onlyBefore"), comparison.onlyBefore());
        points(tree.putArray("onlyAfter"), comparison.onlyAfter());
        ArrayNode points = tree.putArray("points");
        for (AtPoint point : comparison.points()) {
            ObjectNode node = points.addObject();
            point.parameters().forEach(node.putObject("parameters")::put);
            node.put("runsBefore", point.runsBefore());
            node.put("runsAfter", point.runsAfter());
            node.put("sameRuns", point.sameRuns());
            ArrayNode findings = node.putArray("findings");
            point.findings().forEach(finding -> finding(findings.addObject(), finding));
        }
        return StableJson.pretty(tree);
    }

    private static void side(ObjectNode node, ComparedResult side) {
        node.put("place", side.place());
        node.put("scenario", side.scenario());
        node.put("points", side.points().size());
        node.put("runs", side.runs());
    }

    private static void points(ArrayNode node, List<Map<String, String>> points) {
        points.forEach(point -> point.forEach(node.addObject()::put));
    }

    private static void finding(ObjectNode node, Finding finding) {
        Judgement judgement = finding.judgement();
        node.put("metric", finding.metric());
        node.put("verdict", finding.verdict().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        node.put("paired", finding.paired());
        node.put("runsBefore", finding.runsBefore());
        node.put("runsAfter", finding.runsAfter());
        node.put("differing", finding.differing());
        node.put("unmeasuredBefore", finding.unmeasuredBefore());
        node.put("unmeasuredAfter", finding.unmeasuredAfter());
        number(node, "before", finding.before());
        number(node, "after", finding.after());
        number(node, "relative", finding.relative());
        node.put("test", judgement.test());
        number(node, "p", judgement.p());
        number(node, "adjustedP", finding.adjusted());
        number(node, "shift", judgement.shift());
        number(node, "low", judgement.low());
        number(node, "high", judgement.high());
    }

    private static void number(ObjectNode node, String key, double value) {
        if (Double.isFinite(value)) {
            node.put(key, value);
        } else {
            node.putNull(key);
        }
    }
}
