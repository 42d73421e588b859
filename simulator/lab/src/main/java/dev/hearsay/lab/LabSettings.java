package dev.hearsay.lab;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The validated settings of a run.
 *
 * @param protocol what the nodes do
 * @param values of all {@link LabField#FIELDS}, by name, in their order
 */
record LabSettings(Protocol protocol, Map<String, Double> values) {
    private static final String PROTOCOL = "protocol";

    /** Returns the descriptions of all settings as JSON, the protocol first. */
    static String schema() {
        List<Object> fields = new ArrayList<>();
        Map<String, Object> choice = new LinkedHashMap<>();
        choice.put("name", PROTOCOL);
        choice.put("label", "Protocol");
        choice.put("type", "choice");
        choice.put("min", 0);
        choice.put("max", 0);
        choice.put("default", Protocol.PUSH.text);
        choice.put("unit", "");
        choice.put("choices", Protocol.texts());
        choice.put("protocols", Protocol.texts());
        choice.put("help", "What the nodes do. 'broadcast' is a central server, for comparison.");
        fields.add(choice);
        LabField.FIELDS.forEach(field -> fields.add(field.schema()));
        return LabJson.of(fields);
    }

    /**
     * Reads settings by name. A missing one gets its default.
     *
     * @param said names and values, which are texts or numbers
     * @param problems gets a message for each invalid value, which is replaced by the default
     */
    static LabSettings of(Map<String, Object> said, List<String> problems) {
        Protocol protocol = Protocol.PUSH;
        try {
            protocol = Protocol.of(String.valueOf(said.getOrDefault(PROTOCOL, protocol.text)));
        } catch (IllegalArgumentException e) {
            problems.add(Objects.requireNonNull(e.getMessage()));
        }
        Map<String, Double> values = new LinkedHashMap<>();
        for (LabField field : LabField.FIELDS) {
            Object value = said.get(field.name());
            values.put(field.name(), value == null ? field.usual(protocol) : number(field, value, protocol, problems));
        }
        for (String name : said.keySet()) {
            if (!name.equals(PROTOCOL) && LabField.unknown(name)) {
                problems.add("'" + LabJson.shortened(name) + "': there is no such setting");
            }
        }
        return new LabSettings(protocol, values);
    }

    /**
     * Reads settings from JSON.
     *
     * @throws IllegalArgumentException naming field, value and rule of what is wrong
     */
    static LabSettings of(String json) {
        List<String> problems = new ArrayList<>();
        LabSettings settings = of(LabJson.object(json), problems);
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", problems));
        }
        return settings;
    }

    private static double number(LabField field, Object said, Protocol protocol, List<String> problems) {
        double value = Double.NaN;
        if (said instanceof Double number) {
            value = number;
        } else if (said instanceof String text && text.length() <= 20) {
            try {
                value = Decimals.parse(text);
            } catch (NumberFormatException e) {
                // Reported below, like a number out of range.
            }
        }
        String problem = field.problem(value, protocol);
        if (problem.isEmpty()) {
            return Numbers.rounded(value);
        }
        problems.add(said instanceof String text ? field.rule(text, protocol) : problem);
        return field.usual(protocol);
    }

    /** Returns a field's value. */
    double number(String name) {
        return Objects.requireNonNull(values.get(name));
    }

    /** Returns a whole-number field's value. */
    int whole(String name) {
        return (int) number(name);
    }

    int nodes() {
        return whole("n");
    }

    /** Returns the share of packets that are lost, 0 to 1. */
    double loss() {
        return number("loss") / 100;
    }

    /** Returns the fields that this protocol uses. */
    List<LabField> fields() {
        return LabField.FIELDS.stream()
                .filter(field -> field.protocols().contains(protocol))
                .toList();
    }

    /** Returns the protocol and all values, for JSON. */
    Map<String, Object> toMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put(PROTOCOL, protocol.text);
        map.putAll(values);
        return map;
    }
}
