package dev.hearsay.agent.cli.serf;

import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.command.ClientCommand;
import dev.hearsay.agent.cli.output.Columns;
import dev.hearsay.agent.rpc.KeyReply;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.node.text.UnicodeText;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hearsay keys}. */
@Command(
        name = "keys",
        sortOptions = false,
        customSynopsis = "hearsay keys [options]",
        description = {
            "",
            "Changes the encryption keys of all members while they run. Members encrypt with one key and accept all they have. To "
                    + "replace a key, install the new one, use it, and remove the old one; go on only when a step has succeeded "
                    + "on all members. Each step may be repeated. With - as KEY, the key comes from standard input and stays out of the process list.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  (umask 077; hearsay keygen > new.key)",
            "  hearsay keys -install=- < new.key && hearsay keys -use=- < new.key && hearsay keys -remove=- < old.key",
            "  hearsay keys -list",
            "",
            "It exits with 1 if a member reports an error or does not answer."
        })
public final class KeysCommand extends ClientCommand {
    /** Far more than a key in any encoding. */
    private static final int MAX_INPUT_BYTES = 4096;

    @Option(names = "-install", paramLabel = "KEY", description = "Makes all members accept this key.")
    private String installFlag = "";

    @Option(names = "-use", paramLabel = "KEY", description = "Makes all members encrypt with this key.")
    private String useFlag = "";

    @Option(
            names = "-remove",
            paramLabel = "KEY",
            description = "Removes this key from all members. It must not be in use.")
    private String removeFlag = "";

    @Option(
            names = "-list",
            description =
                    "Shows the keys, and how many members have each. An agent without tokens shows only fingerprints.")
    private boolean listFlag;

    public KeysCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    protected void check() throws UsageException {
        long given = Stream.of(installFlag, useFlag, removeFlag)
                        .filter(key -> !key.isEmpty())
                        .count()
                + (listFlag ? 1 : 0);
        if (given != 1) {
            throw new UsageException("exactly one of -install, -use, -remove and -list must be given, not " + given);
        }
        installFlag = key(installFlag);
        useFlag = key(useFlag);
        removeFlag = key(removeFlag);
    }

    private static String key(String flag) throws UsageException {
        if (!flag.equals("-")) {
            return flag;
        }
        try {
            String key =
                    UnicodeText.decode(System.in.readNBytes(MAX_INPUT_BYTES)).strip();
            if (key.isEmpty()) {
                throw new UsageException("standard input is empty: it must have a key, as keygen prints it");
            }
            return key;
        } catch (IOException e) {
            throw new UsageException("standard input must have a key, as keygen prints it, but " + e.getMessage());
        }
    }

    @Override
    protected String doing() {
        if (listFlag) {
            return "gathering member keys";
        }
        return !installFlag.isEmpty() ? "installing key" : !useFlag.isEmpty() ? "changing primary key" : "removing key";
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        if (listFlag) {
            return list(agent);
        }
        if (!installFlag.isEmpty()) {
            out.println("==> Installing key on all members...");
            return report(agent.installKey(installFlag), "==> Successfully installed key!", "Error installing key: ");
        }
        if (!useFlag.isEmpty()) {
            out.println("==> Changing primary key on all members...");
            return report(
                    agent.useKey(useFlag), "==> Successfully changed primary key!", "Error changing primary key: ");
        }
        out.println("==> Removing key on all members...");
        return report(agent.removeKey(removeFlag), "==> Successfully removed key!", "Error removing key: ");
    }

    private int list(RpcClient agent) throws IOException, RpcException {
        out.println("==> Asking all members for installed keys...");
        KeyReply reply = agent.listKeys();
        int code = report(reply, "==> Keys gathered, listing cluster keys...", "Failed to gather member keys: ");
        if (code == 0) {
            List<List<String>> rows = new ArrayList<>();
            new TreeMap<>(reply.keys())
                    .forEach((key, count) -> rows.add(List.of(key, "[" + count + "/" + reply.members() + "]")));
            out.println();
            out.println(Columns.align(rows));
        }
        return code;
    }

    /** Prints the outcome, and the members at which it failed. */
    private int report(KeyReply reply, String success, String failure) {
        if (reply.error().isEmpty()) {
            out.println(success);
            new TreeMap<>(reply.messages())
                    .forEach((member, message) -> err.println(PlainText.line("Warning: " + member + ": " + message)));
            return 0;
        }
        List<List<String>> rows = new ArrayList<>();
        new TreeMap<>(reply.messages()).forEach((member, message) -> rows.add(List.of("failed:", member, message)));
        if (!rows.isEmpty()) {
            err.println(Columns.align(rows));
        }
        err.println();
        err.println(failure + PlainText.block(reply.error()));
        return 1;
    }
}
