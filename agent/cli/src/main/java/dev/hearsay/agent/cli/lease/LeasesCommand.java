package dev.hearsay.agent.cli.lease;

import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.cli.command.FormattedCommand;
import dev.hearsay.agent.cli.output.Columns;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.rpc.LeaseClient;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.RpcMember;
import dev.hearsay.node.runtime.Locality;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code hearsay leases}. */
@Command(
        name = "leases",
        sortOptions = false,
        customSynopsis = "hearsay leases [options]",
        description = {
            "",
            "Shows the voters, and who holds leases and claims. If no lease can be granted, it says why.",
            ""
        },
        footer = {"", "Exits with 1 if the agent names voters, and no majority of them can vote."})
public final class LeasesCommand extends FormattedCommand {
    public LeasesCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    protected String doing() {
        return "reading the leases";
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        JsonMapper mapper = JsonMapper.shared();
        JsonNode body = mapper.readTree(new LeaseClient(agent).list());
        String problem = body.path("problem").asString();
        if (json) {
            out.println(GoJson.show(mapper.treeToValue(body, Object.class)));
        } else {
            if (!body.path("voters").isEmpty()) {
                out.println(table(body.path("voters"), List.of("Voter", "State"), "name", "state") + "\n");
            }
            if (!problem.isEmpty()) {
                out.println("No lease can be granted: " + PlainText.line(problem) + ".");
            }
            if (problem.isEmpty() || !body.path("leases").isEmpty()) {
                out.println(holders(body.path("leases"), "Lease", "No lease is held."));
            }
            out.println("\n" + holders(body.path("claims"), "Claim", "No name is claimed."));
        }
        List<String> voters = body.path("voters").findValuesAsString("name");
        if (voters.size() > 1) {
            warnOfSharedZone(voters, agent.members("", "", Map.of()));
        }
        return problem.isEmpty() || body.path("voters").isEmpty() ? 0 : 1;
    }

    private void warnOfSharedZone(List<String> voters, List<RpcMember> members) {
        Map<Locality, Long> counts = members.stream()
                .filter(member -> voters.contains(member.name()))
                .map(member -> Locality.of(member.tags()))
                .collect(Collectors.groupingBy(locality -> locality, Collectors.counting()));
        counts.forEach((locality, count) -> {
            if (!locality.zone().isEmpty() && 2 * count > voters.size()) {
                err.println("Warning: " + count + " of " + voters.size() + " voters are in zone "
                        + PlainText.line(locality.toString()) + ". No lease can be granted while it is down.");
            }
        });
    }

    private static String holders(JsonNode items, String kind, String none) {
        return items.isEmpty()
                ? none
                : table(items, List.of(kind, "Holder", "Token", "Agreed"), "name", "member", "token", "agreed");
    }

    private static String table(JsonNode items, List<String> heads, String... fields) {
        List<List<String>> rows = new ArrayList<>(List.of(heads));
        items.forEach(item -> rows.add(
                Stream.of(fields).map(field -> item.path(field).asString()).toList()));
        return Columns.align(rows);
    }
}
