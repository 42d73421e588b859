package dev.hearsay.agent.cli;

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
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Prints the instances that an agent has sent, as text or JSON. */
final class ServicePrinter {
    private static final List<String> STATUSES = List.of("passing", "warning", "critical");

    private final PrintStream out;
    private final boolean json;

    ServicePrinter(PrintStream out, boolean json) {
        this.out = out;
        this.json = json;
    }

    /** Prints a line for each service: its instances by status, and their tags. */
    void summary(List<RpcMap> instances) {
        Map<String, List<RpcMap>> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        instances.forEach(instance -> byName.computeIfAbsent(instance.text("Name"), name -> new ArrayList<>())
                .add(instance));
        List<Object> services = new ArrayList<>();
        List<List<String>> rows = new ArrayList<>();
        byName.forEach((name, all) -> {
            Map<String, Object> service = new LinkedHashMap<>(Map.of("name", name));
            List<String> counts = new ArrayList<>();
            for (String status : STATUSES) {
                long count = all.stream()
                        .filter(instance -> instance.text("Status").equals(status))
                        .count();
                service.put(status, count);
                if (count > 0) {
                    counts.add(count + " " + status);
                }
            }
            Set<String> tags = new TreeSet<>();
            all.forEach(instance -> tags.addAll(instance.texts("Tags")));
            service.put("tags", tags);
            services.add(service);
            rows.add(cells(name, String.join(", ", counts), String.join(",", tags)));
        });
        if (json) {
            out.println(GoJson.show(Map.of("services", services)));
        } else {
            lines(rows).forEach(out::println);
        }
    }

    /** Prints a line for each instance, and below it one for each check that does not pass. */
    void instances(List<RpcMap> instances) {
        if (json) {
            out.println(GoJson.show(Map.of(
                    "instances", instances.stream().map(ServicePrinter::json).toList())));
            return;
        }
        List<String> lines = lines(instances.stream().map(ServicePrinter::row).toList());
        for (int i = 0; i < lines.size(); i++) {
            out.println(lines.get(i));
            reasons(instances.get(i)).forEach(reason -> out.println("    " + reason));
        }
    }

    /** Prints one line of a watch. */
    void change(RpcMap instance) {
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

    private static List<String> row(RpcMap instance) {
        HostPort address = new HostPort(instance.text("Address"), (int) instance.number("Port"));
        return cells(
                instance.text("Member"),
                instance.text("ID"),
                address.port() == 0 ? address.host() : address.toString(),
                instance.text("Status"),
                String.join(",", instance.texts("Tags")));
    }

    private static List<String> reasons(RpcMap instance) {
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

    private static Map<String, Object> json(RpcMap instance) {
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

    private static List<String> cells(String... texts) {
        return Stream.of(texts).map(ValueText::cell).toList();
    }

    private static List<String> lines(List<List<String>> rows) {
        return Columns.align(rows).lines().map(String::stripTrailing).toList();
    }
}
