package dev.hearsay.agent.cli.serf;

import static dev.hearsay.agent.lean.GoJson.object;

import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.command.FormattedCommand;
import dev.hearsay.agent.cli.output.ListPrinter;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.RpcMember;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hearsay members}. */
@Command(
        name = "members",
        sortOptions = false,
        customSynopsis = "hearsay members [options]",
        description = {
            "",
            "Lists the members that an agent knows: name, address, status and tags.",
            "The status is alive, leaving, left or failed. Expressions must match the whole value.",
            "A failed member that is marked Damped is suppressed for flapping: it answers, but has failed and come back too often.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay members",
            "  hearsay members -status=failed",
            "  hearsay members -tag role=web -name='eu-.*'",
            "  hearsay members -format=json -rpc-addr=127.0.0.1:7374"
        })
public final class MembersCommand extends FormattedCommand {
    @Option(
            names = "-detailed",
            description =
                    "Also shows protocol versions, who is under suspicion (text only) or restarts, and capabilities.")
    private boolean detailedFlag;

    @Option(names = "-name", order = 11, paramLabel = "REGEXP", description = "Only members whose name matches.")
    private String nameFlag = "";

    @Option(
            names = "-role",
            order = 12,
            paramLabel = "REGEXP",
            description = "Only members whose tag 'role' matches. The same as -tag role=REGEXP.")
    private String roleFlag = "";

    @Option(names = "-status", order = 13, paramLabel = "REGEXP", description = "Only members whose status matches.")
    private String statusFlag = "";

    @Option(
            names = "-tag",
            order = 14,
            paramLabel = "KEY=REGEXP",
            description = "Only members whose tag KEY matches. May be repeated: all must match.")
    private final List<String> tagFlag = new ArrayList<>();

    private Map<String, String> tagFilter = Map.of();

    public MembersCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    protected void check() throws UsageException {
        tagFilter = FlagValues.pairs("-tag", tagFlag);
        if (!roleFlag.isEmpty()) {
            tagFilter.put("role", roleFlag);
        }
        super.check();
    }

    @Override
    protected String doing() {
        return "retrieving members";
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        ListPrinter list = new ListPrinter(out, json, Map.of("members", List.of()));
        agent.eachMember(nameFlag, statusFlag, tagFilter, !json && !detailedFlag, member -> {
            if (json) {
                list.element(jsonOf(member));
            } else {
                list.row(row(member).toArray(new String[0]));
            }
        });
        if (list.isEmpty()) {
            // Serf prints null, not an empty list; scripts know it.
            out.println(json ? GoJson.show(object("members", GoJson.NULL)) : "");
        } else {
            list.finish();
        }
        if (!agent.joining().isEmpty()) {
            err.println("Warning: the list may be incomplete: " + agent.joining());
        }
        return 0;
    }

    private List<String> row(RpcMember m) {
        List<String> row = new ArrayList<>(List.of(m.name(), m.address(), m.status(), tagText(m.tags())));
        if (m.damped() && !detailedFlag) {
            // After the columns that scripts read.
            row.add("Damped");
        }
        if (detailedFlag) {
            row.add("Protocol Version: " + m.delegate());
            row.add("Available Protocol Range: [" + m.delegateMin() + ", " + m.delegateMax() + "]"
                    + (m.suspect() ? "  Suspected" : "")
                    + (m.restarting() ? "  Restarting" : "")
                    + (m.damped() ? "  Damped" : "")
                    + (m.capabilities().isEmpty() ? "" : "  Capabilities: " + String.join(",", m.capabilities()))
                    + (m.phi().isPresent() ? "  Phi: " + shown(m.phi().getAsDouble()) : ""));
        }
        return row;
    }

    private static String shown(double phi) {
        return String.format(Locale.ROOT, "%.2f", phi);
    }

    private static String tagText(Map<String, String> tags) {
        StringJoiner text = new StringJoiner(",");
        for (Map.Entry<String, String> tag : tags.entrySet()) {
            text.add(tag.getKey() + "=" + tag.getValue());
        }
        return text.toString();
    }

    private Map<String, Object> jsonOf(RpcMember m) {
        Map<String, Object> each = new LinkedHashMap<>();
        each.put("name", m.name());
        each.put("addr", m.address());
        each.put("port", m.port());
        each.put("tags", m.tags());
        each.put("status", m.status());
        each.put("protocol", object("max", m.delegateMax(), "min", m.delegateMin(), "version", m.delegate()));
        if (m.damped()) {
            each.put("damped", true);
        }
        if (detailedFlag) {
            // Serf's JSON is the same with and without -detailed. Ours has more fields with it.
            each.put("capabilities", m.capabilities());
            if (m.restarting()) {
                each.put("restarting", true);
            }
            m.phi().ifPresent(phi -> each.put("phi", new BigDecimal(shown(phi))));
        }
        return each;
    }
}
