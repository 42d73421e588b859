package dev.hearsay.compatibility;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What commands answer to programs: with {@code -format=json} a line for each field with its type, and exit codes. */
final class CommandAnswers {
    /** In this order: some ask what others have written. */
    private static final List<String> CALLS = List.of(
            "map put flags dark on",
            "map list flags",
            "map get flags dark",
            "map get flags light",
            "set add zones eu",
            "set list zones",
            "set contains zones eu",
            "set contains zones us",
            "counter add visits 2",
            "counter get visits",
            "register set owner ann",
            "register get owner",
            "state put zone eu",
            "state get zone",
            "state get city",
            "state list",
            "state stats",
            "members",
            "members -detailed",
            "query -timeout=3s load",
            "event deploy",
            "force-leave nobody",
            "tags -set role=web",
            "reachability",
            "rtt one");

    private CommandAnswers() {}

    static Set<String> of(Build build, AgentRun agent) throws ReflectiveOperationException, IOException {
        Set<String> lines = new TreeSet<>();
        for (String call : CALLS) {
            String command = call.split(" ")[0];
            boolean json = build.run(command, "-help").text().contains("-format=text|json");
            // Before everything else: what follows the name of an event or a query is its payload.
            String flags = " -rpc-addr=" + agent.rpc() + (json ? " -format=json" : "");
            Build.Answer answer = build.run((command + flags + call.substring(command.length())).split(" "));
            lines.add("exit code " + answer.code() + ": hearsay " + call);
            if (json && answer.code() == 0) {
                fields(lines, "hearsay " + call + " answers", new ObjectMapper().readTree(answer.text()));
            }
        }
        return lines;
    }

    private static void fields(Set<String> lines, String at, JsonNode value) {
        lines.add(at + " " + value.getNodeType().name().toLowerCase(Locale.ROOT));
        for (Map.Entry<String, JsonNode> field : value.properties()) {
            fields(lines, at + " ." + field.getKey(), field.getValue());
        }
        value.forEach(element -> {
            if (value.isArray()) {
                fields(lines, at + " []", element);
            }
        });
    }
}
