package dev.hearsay.lab;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * A fault or repair that the user applies to a run.
 *
 * @param at its time, in milliseconds of virtual time, 0 to {@value #MAX_MILLIS}
 * @param deed its kind
 * @param nodes the affected nodes, in ascending order; for a partition, one side
 * @param value the share of packets that are lost from then on, in percent; otherwise 0
 */
record LabAction(double at, Deed deed, List<Integer> nodes, double value) {
    /** The longest run: an hour. A guess. */
    static final double MAX_MILLIS = 3_600_000;

    private static final double MAX_LOSS = 100;

    /** The kinds of actions. */
    enum Deed {
        CRASH("crash"),
        RESTART("restart"),
        PAUSE("pause"),
        RESUME("resume"),
        PARTITION("partition"),
        HEAL("heal"),
        LOSS("loss");

        /** Its name in links and in JSON. Spelled out, because {@code toLowerCase} would put Unicode's tables into the script. */
        final String text;

        Deed(String text) {
            this.text = text;
        }

        /** Returns whether it applies to particular nodes. */
        boolean meansNodes() {
            return this != HEAL && this != LOSS;
        }
    }

    /**
     * Checks the ranges, and keeps only what a link can say: neither the order of nodes, nor a fourth decimal.
     *
     * @throws IllegalArgumentException naming the field, the value and the rule
     */
    LabAction {
        nodes = List.copyOf(new TreeSet<>(nodes));
        if (!(at >= 0 && at <= MAX_MILLIS)) {
            throw new IllegalArgumentException("at '" + Numbers.finite(at) + "': must be a time in milliseconds, 0 to "
                    + Numbers.text(MAX_MILLIS));
        }
        if (deed.meansNodes() == nodes.isEmpty()) {
            throw new IllegalArgumentException(deed.text
                    + (nodes.isEmpty() ? ": must name nodes" : " is done to no nodes in particular: must name none"));
        }
        if (deed == Deed.LOSS && !(value >= 0 && value <= MAX_LOSS)) {
            throw new IllegalArgumentException("loss '" + Numbers.finite(value) + "': must be 0 to 100, in percent");
        }
        at = Numbers.rounded(at);
        value = Numbers.rounded(value);
    }

    /**
     * Parses an action: {@code {"at": 2500, "do": "crash", "nodes": [17, 18]}}.
     *
     * @throws IllegalArgumentException naming what is wrong
     */
    static LabAction of(String json) {
        return of(LabJson.object(json));
    }

    /**
     * Parses a JSON list of actions.
     *
     * @throws IllegalArgumentException naming what is wrong, and in which of them
     */
    static List<LabAction> all(String json) {
        List<LabAction> actions = new ArrayList<>();
        for (Object each : LabJson.list(json)) {
            if (!(each instanceof Map<?, ?> map)) {
                throw new IllegalArgumentException("actions[" + actions.size() + "]: must be an object");
            }
            actions.add(of(map));
        }
        return actions;
    }

    private static LabAction of(Map<?, ?> said) {
        List<Integer> nodes = new ArrayList<>();
        if (said.get("nodes") instanceof List<?> list) {
            for (Object each : list) {
                nodes.add(node(each));
            }
        }
        Object at = said.get("at");
        if (!(at instanceof Double millis)) {
            throw new IllegalArgumentException("'at' is missing: must be a time in milliseconds");
        }
        double value = said.get("value") instanceof Double number ? number : 0;
        return new LabAction(millis, deed(String.valueOf(said.get("do"))), nodes, value);
    }

    private static int node(Object said) {
        if (said instanceof Double number && number >= 0 && number < Integer.MAX_VALUE && Numbers.whole(number)) {
            return number.intValue();
        }
        throw new IllegalArgumentException(
                "nodes: '" + LabJson.shortened(LabJson.of(said)) + "' is no node: must be a whole number from 0");
    }

    /**
     * Returns the kind with this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    static Deed deed(String text) {
        List<String> names = new ArrayList<>();
        for (Deed each : Deed.values()) {
            if (each.text.equals(text)) {
                return each;
            }
            names.add(each.text);
        }
        throw new IllegalArgumentException("do '" + LabJson.shortened(text) + "': must be one of " + names);
    }

    /**
     * Checks that its nodes exist in a run of this size.
     *
     * @throws IllegalArgumentException naming the first that is not there
     */
    void check(int all) {
        for (int node : nodes) {
            if (node >= all) {
                throw new IllegalArgumentException(
                        deed.text + ": node " + node + " is not there: the nodes are 0 to " + (all - 1));
            }
        }
        if (deed == Deed.PARTITION && nodes.size() >= all) {
            throw new IllegalArgumentException("partition: all nodes are on one side: must leave some for the other");
        }
    }

    /** Returns its time in virtual nanoseconds. */
    double nanos() {
        return Math.rint(at * 1e6);
    }

    /** Returns its fields, for JSON. */
    Map<String, Object> toMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("at", at);
        map.put("do", deed.text);
        map.put("nodes", nodes);
        map.put("value", value);
        return map;
    }
}
