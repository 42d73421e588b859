package dev.hearsay.agent.cli.service;

import dev.hearsay.agent.cli.output.ValueText;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.rpc.RpcMap;
import dev.hearsay.agent.rpc.ServiceClient;
import dev.hearsay.node.text.HostPort;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Prints the instances that an agent has sent, as text or JSON. */
public record ServicePrinter(PrintStream out, boolean json) {
    /** Prints one line of a watch. */
    public void change(RpcMap instance) {
        String time = Instant.now().truncatedTo(ChronoUnit.MILLIS).toString();
        if (json) {
            Map<String, Object> line = new LinkedHashMap<>(Map.of("time", time));
            line.putAll(json(instance));
            out.println(GoJson.line(line));
            return;
        }
        List<String> line = new ArrayList<>(cells(time, instance.text("Name")));
        line.addAll(row(instance));
        if (!instance.text("Status").equals(ServiceClient.GONE)) {
            line.addAll(reasons(instance));
        }
        line.removeIf(String::isEmpty);
        out.println(String.join("  ", line));
    }

    static List<String> row(RpcMap instance) {
        HostPort address = new HostPort(instance.text("Address"), (int) instance.number("Port"));
        return cells(
                instance.text("Member"),
                instance.text("ID"),
                address.port() == 0 ? address.host() : address.toString(),
                instance.text("Status"),
                String.join(",", instance.texts("Tags")));
    }

    static List<String> reasons(RpcMap instance) {
        return instance.maps("Checks").stream()
                .filter(check -> !check.text("Status").equals("passing"))
                .map(ServicePrinter::reason)
                .toList();
    }

    private static String reason(RpcMap check) {
        boolean maintenance = check.text("Type").equals("maintenance");
        String what = maintenance ? check.text("Name") : "check '" + check.text("ID") + "' is " + check.text("Status");
        String why = check.text(maintenance ? "Notes" : "Output").strip();
        return ValueText.cell(why.isEmpty() ? what : what + ": " + why);
    }

    static Map<String, Object> json(RpcMap instance) {
        Map<String, Object> fields = texts(instance, "Name", "ID", "Member", "Status", "Address");
        fields.put("port", instance.number("Port"));
        fields.put("weight", instance.number("Weight"));
        fields.put("tags", instance.texts("Tags"));
        fields.put("meta", instance.map("Meta").asTexts());
        fields.put(
                "checks",
                instance.maps("Checks").stream()
                        .map(check -> texts(check, "ID", "Name", "Type", "Status", "Notes", "Output"))
                        .toList());
        return fields;
    }

    private static Map<String, Object> texts(RpcMap from, String... names) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (String name : names) {
            fields.put(name.toLowerCase(Locale.ROOT), from.text(name));
        }
        return fields;
    }

    static List<String> cells(String... texts) {
        return Stream.of(texts).map(ValueText::cell).toList();
    }
}
