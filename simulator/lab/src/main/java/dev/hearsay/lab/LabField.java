package dev.hearsay.lab;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A numeric setting, with its range and the protocols that use it.
 *
 * @param whole whether it has no decimals
 * @param most the greatest value, in other protocols than SWIM
 * @param mostSwim the greatest value in SWIM
 * @param usual the value if nothing was said, in other protocols than SWIM
 * @param usualSwim the value in SWIM if nothing was said
 */
record LabField(
        String name,
        String label,
        boolean whole,
        double least,
        double most,
        double mostSwim,
        double usual,
        double usualSwim,
        String unit,
        Set<Protocol> protocols,
        String help) {
    /** All numeric settings, in the order of pages and links. */
    static final List<LabField> FIELDS = List.of(
            field("n", "Nodes", "", 2, 100_000, 100)
                    .inSwim(2000, 50)
                    .help("The number of nodes. A rumor runs smoothly among 10,000; more need memory and patience."),
            field("fanout", "Fan-out", "", 1, 32, 3)
                    .only(Protocol.PUSH, Protocol.PUSH_THEN_PULL, Protocol.SWIM)
                    .help("How many other nodes a node tells in each round."),
            field("interval", "Interval", "ms", 10, 10_000, 200)
                    .inSwim(10_000, 1000)
                    .help(
                            "How long a round is. Push: from hearing to the first telling, and from one to the next. Pull, push-pull: from"
                                    + " one exchange of a node to its next. SWIM: the protocol period. Broadcast: after how long the server sends"
                                    + " again to whoever has not acknowledged."),
            field("rounds", "Rounds", "", 1, 16, 3)
                    .only(Protocol.PUSH, Protocol.PUSH_THEN_PULL)
                    .help("For how many rounds a node spreads the rumor."),
            field("exchange", "Exchange", "ms", 0, 60_000, 5000)
                    .only(Protocol.PUSH, Protocol.PUSH_THEN_PULL)
                    .help(
                            "How often a node compares what it has with another, to find what pushing has missed. 0: never."),
            field("loss", "Loss", "%", 0, 90, 0).withDecimals().help("Share of packets that are lost."),
            field("latency", "Latency", "ms", 0, 2000, 30)
                    .help("One way, on average: evenly spread from half to one and a half times that."),
            field("bytes", "Rumor", "bytes", 0, 1000, 32)
                    .only(Protocol.PUSH, Protocol.PULL, Protocol.PUSH_PULL, Protocol.PUSH_THEN_PULL, Protocol.BROADCAST)
                    .help("The size of the rumor. It always fits into a packet."),
            field("uplink", "Uplink", "ms", 1, 1000, 10)
                    .only(Protocol.BROADCAST)
                    .help("How long the server's uplink takes for each message."),
            field("guards", "Guards", "", 0, 5, 0)
                    .only(Protocol.SWIM)
                    .help(
                            "How many idle connections a node keeps. Each reveals at once that the process at its other end has died."),
            field("seed", "Seed", "", 0, Integer.MAX_VALUE, 1)
                    .help("Determines all random choices: the same seed gives the same run."));

    /** Makes a whole-number setting that is the same for all protocols. */
    private static LabField field(String name, String label, String unit, double least, double most, double usual) {
        Set<Protocol> all = new TreeSet<>(Arrays.asList(Protocol.values()));
        return new LabField(name, label, true, least, most, most, usual, usual, unit, all, "");
    }

    private LabField inSwim(double greatest, double value) {
        return new LabField(name, label, whole, least, most, greatest, usual, value, unit, protocols, help);
    }

    private LabField withDecimals() {
        return new LabField(name, label, false, least, most, mostSwim, usual, usualSwim, unit, protocols, help);
    }

    private LabField only(Protocol first, Protocol... others) {
        Set<Protocol> some = new TreeSet<>(Arrays.asList(others));
        some.add(first);
        return new LabField(name, label, whole, least, most, mostSwim, usual, usualSwim, unit, some, help);
    }

    private LabField help(String text) {
        return new LabField(name, label, whole, least, most, mostSwim, usual, usualSwim, unit, protocols, text);
    }

    /** Returns whether no field has that name. */
    static boolean unknown(String name) {
        return FIELDS.stream().noneMatch(each -> each.name.equals(name));
    }

    double most(Protocol protocol) {
        return protocol == Protocol.SWIM ? mostSwim : most;
    }

    double usual(Protocol protocol) {
        return protocol == Protocol.SWIM ? usualSwim : usual;
    }

    /** Returns a message with field, value and rule if the value is invalid, and otherwise an empty text. */
    String problem(double value, Protocol protocol) {
        boolean fits = value >= least && value <= most(protocol) && (!whole || Numbers.whole(value));
        return fits ? "" : rule(Numbers.finite(value), protocol);
    }

    /** Returns the message for an invalid value. */
    String rule(String value, Protocol protocol) {
        return name + " '" + LabJson.shortened(value) + "': must be " + (whole ? "a whole number, " : "a number, ")
                + Numbers.text(least) + " to " + Numbers.text(most(protocol))
                + (most != mostSwim ? ", with protocol " + protocol.text : "");
    }

    /** Returns the description from which a page builds the control. */
    Map<String, Object> schema() {
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("name", name);
        schema.put("label", label);
        schema.put("type", whole ? "int" : "number");
        schema.put("min", least);
        schema.put("max", most);
        schema.put("default", usual);
        if (most != mostSwim) {
            schema.put("maxFor", Map.of(Protocol.SWIM.text, mostSwim));
        }
        if (usual != usualSwim) {
            schema.put("defaultFor", Map.of(Protocol.SWIM.text, usualSwim));
        }
        schema.put("unit", unit);
        schema.put("choices", List.of());
        schema.put("protocols", protocols.stream().map(each -> each.text).toList());
        schema.put("help", help);
        return schema;
    }
}
