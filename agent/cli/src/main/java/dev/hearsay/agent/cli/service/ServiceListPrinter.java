package dev.hearsay.agent.cli.service;

import dev.hearsay.agent.cli.output.Columns;
import dev.hearsay.agent.cli.output.ListPrinter;
import dev.hearsay.agent.rpc.RpcMap;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Prints instances as they arrive: a line for each, or for each service a summary of its instances. */
final class ServiceListPrinter {
    private static final List<String> STATUSES = List.of("passing", "warning", "critical");
    /** A longer table is aligned block by block. */
    private static final int BLOCK_ROWS = 2000;

    private final PrintStream out;
    private final boolean json;
    private final boolean summarizes;
    private final ListPrinter elements;
    private final List<List<String>> rows = new ArrayList<>();
    /** For each row, the checks that do not pass. */
    private final List<List<String>> reasons = new ArrayList<>();

    private final Map<String, Long> counts = new HashMap<>();
    private final Set<String> tags = new TreeSet<>();
    private String service = "";
    private boolean empty = true;

    ServiceListPrinter(PrintStream out, boolean json, boolean summarizes) {
        this.out = out;
        this.json = json;
        this.summarizes = summarizes;
        this.elements = new ListPrinter(out, json, Map.of(summarizes ? "services" : "instances", List.of()));
    }

    /** Adds an instance. Those of one service must follow each other. */
    void add(RpcMap instance) {
        empty = false;
        if (summarizes) {
            if (!instance.text("Name").equalsIgnoreCase(service)) {
                endService();
                service = instance.text("Name");
            }
            counts.merge(instance.text("Status"), 1L, Long::sum);
            tags.addAll(instance.texts("Tags"));
        } else if (json) {
            elements.element(ServicePrinter.json(instance));
        } else {
            addRow(ServicePrinter.row(instance), ServicePrinter.reasons(instance));
        }
    }

    boolean isEmpty() {
        return empty;
    }

    /** Prints the rest. */
    void finish() {
        endService();
        printRows();
        elements.finish();
    }

    private void endService() {
        if (counts.isEmpty()) {
            return;
        }
        if (json) {
            Map<String, Object> summary = new LinkedHashMap<>(Map.of("name", service));
            STATUSES.forEach(status -> summary.put(status, counts.getOrDefault(status, 0L)));
            summary.put("tags", tags);
            elements.element(summary);
        } else {
            List<String> present = STATUSES.stream()
                    .filter(counts::containsKey)
                    .map(status -> counts.get(status) + " " + status)
                    .toList();
            addRow(ServicePrinter.cells(service, String.join(", ", present), String.join(",", tags)), List.of());
        }
        counts.clear();
        tags.clear();
    }

    private void addRow(List<String> cells, List<String> below) {
        rows.add(cells);
        reasons.add(below);
        if (rows.size() == BLOCK_ROWS) {
            printRows();
        }
    }

    private void printRows() {
        List<String> lines = Columns.align(rows).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            out.println(lines.get(i).stripTrailing());
            reasons.get(i).forEach(reason -> out.println("    " + reason));
        }
        rows.clear();
        reasons.clear();
    }
}
