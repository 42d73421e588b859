package dev.hearsay.agent.cli;

import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.cli.command.FormattedCommand;
import dev.hearsay.agent.cli.output.Columns;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.api.Condition;
import dev.hearsay.api.PoolReport;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import tools.jackson.databind.json.JsonMapper;

/** {@code hearsay doctor}. */
@Command(
        name = "doctor",
        sortOptions = false,
        customSynopsis = "hearsay doctor [options]",
        description = {
            "",
            "Asks all members what is wrong with them. It prints each problem and note with its remedy, the settings that differ but must agree, the versions, and who did not answer.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay doctor",
            "  hearsay doctor -format=json",
            "",
            "Exits with 1 if it finds a problem. Notes and different versions are no problems."
        })
final class DoctorCommand extends FormattedCommand {
    /** The text names this many members of a group. JSON has all. */
    private static final int NAMED = 8;

    private static final int WIDTH = 96;

    DoctorCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    protected String doing() {
        return "examining the members";
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        JsonMapper mapper = JsonMapper.shared();
        byte[] body = agent.doctor();
        PoolReport report = mapper.readValue(body, PoolReport.class);
        if (json) {
            out.println(GoJson.show(mapper.readValue(body, Object.class)));
        } else {
            print(report);
        }
        return report.healthy() ? 0 : 1;
    }

    private void print(PoolReport report) {
        int conditions = print("", report.conditions());
        report.differences().forEach((key, values) -> section(key + " differs, but must agree", groups(values)));
        section(
                "No answer",
                report.unanswered().stream()
                        .map(each -> each.member() + ": " + each.reason())
                        .toList());
        print("Note: ", report.notes());
        List<String> versions = new ArrayList<>(groups(report.versions()));
        if (!report.unsupported().isEmpty()) {
            versions.add("Serf or memberlist (not examined): " + names(report.unsupported()));
        }
        section("Versions", versions);
        int problems =
                conditions + report.differences().size() + report.unanswered().size();
        out.println("Members examined: " + report.answered() + ". Problems found: " + problems + ".");
    }

    /** Prints what several members report alike only once, and returns the number of sections. */
    private int print(String prefix, List<PoolReport.Finding> findings) {
        Map<Condition, List<String>> reporters = new LinkedHashMap<>();
        findings.forEach(each -> reporters
                .computeIfAbsent(new Condition(each.name(), each.detail(), each.remedy()), absent -> new ArrayList<>())
                .add(each.member()));
        reporters.forEach((found, members) -> section(
                prefix + (members.contains("") ? "" : names(members) + ": ") + found.name(),
                List.of(found.detail(), "Remedy: " + found.remedy())));
        return reporters.size();
    }

    private void section(String heading, List<String> paragraphs) {
        if (!paragraphs.isEmpty()) {
            out.println(PlainText.line(heading));
            paragraphs.forEach(text ->
                    out.println("  " + String.join("\n    ", Columns.wrap(PlainText.line(text), WIDTH))));
            out.println();
        }
    }

    private static List<String> groups(Map<String, List<String>> members) {
        return members.entrySet().stream()
                .map(group -> group.getKey() + ": " + names(group.getValue()))
                .toList();
    }

    private static String names(List<String> members) {
        int more = members.size() - NAMED;
        return more <= 0
                ? String.join(", ", members)
                : String.join(", ", members.subList(0, NAMED)) + " and " + more + " more";
    }
}
