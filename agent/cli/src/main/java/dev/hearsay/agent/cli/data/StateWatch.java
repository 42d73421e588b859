package dev.hearsay.agent.cli.data;

import dev.hearsay.agent.cli.output.StreamPrinter;
import dev.hearsay.agent.cli.output.ValueText;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.RpcMap;
import dev.hearsay.api.StateType;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shows changes of shared state as they come, a line each, until the agent or the user ends it. */
record StateWatch(PrintStream out, PrintStream err, boolean json, boolean base64) {
    /** Runs until the agent or the reader of the output ends, and returns the exit code. */
    int run(RpcClient agent, @Nullable StateType type, String collection) throws IOException, RpcException {
        agent.state().watch(type, collection);
        return new StreamPrinter(out, err)
                .run(
                        agent,
                        item -> out.println(json ? GoJson.line(jsonOf(item)) : line(item)),
                        "The agent ended the watch: it has exited or crashed.");
    }

    private String line(RpcMap item) {
        if (item.has("Gap")) {
            long lost = item.number("Gap");
            return "... " + lost + (lost == 1 ? " change was" : " changes were") + " left out here: too many at a time";
        }
        boolean element = item.text("Type").equals("set");
        String key = ValueText.cell(item.bytes("Key"), base64 && element);
        String what = switch (item.text("Type")) {
            case "counter" -> "is " + item.number("Number");
            case "set" -> (isThere(item) ? "+ " : "- ") + key;
            case "register" -> isThere(item) ? "= " + after(item) : "- " + before(item);
            default -> key + (isThere(item) ? " = " + after(item) : " deleted");
        };
        return at(item) + "  " + item.text("Type") + " " + ValueText.cell(item.text("Collection")) + "  " + what
                + (item.flag("Own") ? "  (written here)" : "");
    }

    private Map<String, Object> jsonOf(RpcMap item) {
        Map<String, Object> change = new LinkedHashMap<>();
        if (item.has("Gap")) {
            change.put("left_out", item.number("Gap"));
            return change;
        }
        String type = item.text("Type");
        change.put("written", at(item));
        change.put("type", type);
        change.put("name", item.text("Collection"));
        if (type.equals("counter")) {
            change.put("value", item.number("Number"));
        } else if (type.equals("set")) {
            ValueText.put(change, "value", item.bytes("Key"), base64);
            change.put("deleted", !isThere(item));
        } else {
            if (!type.equals("register")) {
                ValueText.put(change, "key", item.bytes("Key"), false);
            }
            if (item.isBytes("Before")) {
                ValueText.put(change, "before", item.bytes("Before"), base64);
            }
            if (isThere(item)) {
                ValueText.put(change, "value", item.bytes("After"), base64);
            }
            change.put("deleted", !isThere(item));
        }
        change.put("own", item.flag("Own"));
        return change;
    }

    private static boolean isThere(RpcMap item) {
        return item.isBytes("After");
    }

    private String after(RpcMap item) {
        return ValueText.cell(item.bytes("After"), base64);
    }

    private String before(RpcMap item) {
        return ValueText.cell(item.bytes("Before"), base64);
    }

    private static String at(RpcMap item) {
        return Instant.ofEpochMilli(item.number("Written")).toString();
    }
}
