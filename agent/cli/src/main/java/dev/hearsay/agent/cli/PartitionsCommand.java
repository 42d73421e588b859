package dev.hearsay.agent.cli;

import dev.hearsay.agent.PartitionOption;
import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.command.FormattedCommand;
import dev.hearsay.agent.cli.output.Columns;
import dev.hearsay.agent.cli.output.ValueText;
import dev.hearsay.agent.http.json.Json;
import dev.hearsay.agent.http.json.PartitionsBody;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.lean.JsonValues;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.RpcMember;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Versions;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearsay partitions}. It needs only the member list, so it also works with Serf's agents. */
@Command(
        name = "partitions",
        sortOptions = false,
        customSynopsis = "hearsay partitions [options] [KEY...]",
        description = {
            "",
            "Shows each member's share of the partitions, or the owners of keys.",
            "The map is computed from the agent's member list. Give the settings that your application uses.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay partitions",
            "  hearsay partitions -among role=orders -replicas=2 -load=none -zone-tag=zone",
            "  hearsay partitions -replicas=3 -load=none -format=json cart:17 cart:18",
            "",
            "Exits with 1 if no member takes part."
        })
final class PartitionsCommand extends FormattedCommand {
    @Option(
            names = "-among",
            paramLabel = "TAG=REGEXP",
            description = "Only members whose tag contains a match of the expression. May be repeated: all must match.")
    private final List<String> amongFlag = new ArrayList<>();

    @Option(names = "-count", paramLabel = "N", description = "How many partitions there are. Default: 1024.")
    private String countFlag = String.valueOf(PartitionSettings.DEFAULT.count());

    @Option(
            names = "-replicas",
            paramLabel = "N",
            description = "How many members hold each partition, the owner included. Default: 1.")
    private String replicasFlag = String.valueOf(PartitionSettings.DEFAULT.replicas());

    @Option(
            names = "-load",
            paramLabel = "FACTOR",
            description =
                    "How many times its fair share a member gets at most, or none. Default: 1.25, and required with several replicas.")
    private String loadFlag = "";

    @Option(names = "-zone-tag", paramLabel = "TAG", description = "Spreads replicas over the values of this tag.")
    private String zoneTagFlag = "";

    @Option(
            names = "-weight-tag",
            paramLabel = "TAG",
            description = "Makes shares proportional to the number in this tag.")
    private String weightTagFlag = "";

    @Option(
            names = "-key-hash",
            paramLabel = "default|redis",
            description = "How keys map to partitions. redis with -count=16384 gives Redis Cluster's slots.")
    private String keyHashFlag = "default";

    @Option(names = "-detailed", description = "Also lists every partition with its owners.")
    private boolean detailedFlag;

    @Parameters(
            arity = "0..*",
            paramLabel = "KEY",
            description = "Prints the key, its partition and its replicas, the owner first.")
    private final List<String> words = new ArrayList<>();

    private PartitionSettings settings = PartitionSettings.DEFAULT;

    PartitionsCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    protected void check() throws UsageException {
        for (String filter : amongFlag) {
            set(PartitionOption.AMONG, filter);
        }
        set(PartitionOption.COUNT, countFlag);
        set(PartitionOption.REPLICAS, replicasFlag);
        if (loadFlag.isEmpty()) {
            try {
                settings = PartitionOption.withDefaultLoad(settings);
            } catch (IllegalArgumentException e) {
                throw new UsageException(PartitionOption.LOAD.flag() + " " + e.getMessage());
            }
        } else {
            set(PartitionOption.LOAD, loadFlag);
        }
        set(PartitionOption.ZONE_TAG, zoneTagFlag);
        set(PartitionOption.WEIGHT_TAG, weightTagFlag);
        set(PartitionOption.KEY_HASH, keyHashFlag);
        super.check();
    }

    private void set(PartitionOption option, String text) throws UsageException {
        settings = FlagValues.read(option.flag(), text, value -> option.set(settings, value));
    }

    @Override
    protected String doing() {
        return "retrieving members";
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        List<RpcMember> members = agent.members("", "alive|leaving|failed", Map.of());
        if (!agent.joining().isEmpty()) {
            throw new RpcException(agent.joining() + ": try again");
        }
        PartitionMap map = PartitionMap.of(
                members.stream().map(PartitionsCommand::candidate).toList(), settings);
        PartitionsBody body = PartitionsBody.of(map, words, detailedFlag);
        if (json) {
            out.println(GoJson.show(JsonValues.read(Json.bytes(body))));
        }
        if (map.members().isEmpty()) {
            err.println("No member takes part: an owner must be alive, match -among, and weigh more than 0");
            return 1;
        }
        if (!json) {
            out.println(words.isEmpty() ? shares(body) : keys(body));
            if (detailedFlag) {
                out.println("\n" + partitions(map));
            }
            map.warnings().forEach(warning -> err.println("Warning: " + ValueText.cell(warning)));
        }
        return 0;
    }

    /** A map depends only on name, tags, status, damped and restarting. */
    private static ClusterMember candidate(RpcMember member) {
        return new ClusterMember(
                member.name(),
                new InetSocketAddress(member.ip(), member.port()),
                member.tags(),
                Bytes.EMPTY,
                member.status().equals("alive") ? ClusterMember.Status.ALIVE : ClusterMember.Status.LEAVING,
                0,
                Versions.SERF,
                Set.of(),
                member.damped(),
                member.restarting());
    }

    private static String shares(PartitionsBody body) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Member", "Owns", "Share", "Holds"));
        for (PartitionsBody.PartitionShare share : body.members()) {
            rows.add(List.of(
                    ValueText.cell(share.name()),
                    String.valueOf(share.owns()),
                    String.format(Locale.ROOT, "%.1f%%", 100.0 * share.owns() / body.count()),
                    String.valueOf(share.holds())));
        }
        return Columns.align(rows) + "\n\nPartitions: " + body.count() + ", replicas: " + body.replicas()
                + ", version: " + body.version();
    }

    private static String keys(PartitionsBody body) {
        return Columns.align(body.keys().stream()
                .map(key -> List.of(ValueText.cell(key.key()), String.valueOf(key.partition()), names(key.owners())))
                .toList());
    }

    private static String partitions(PartitionMap map) {
        List<List<String>> rows = new ArrayList<>();
        for (int partition = 0; partition < map.count(); partition++) {
            rows.add(List.of(String.valueOf(partition), names(map.ownersOf(partition))));
        }
        return Columns.align(rows);
    }

    private static String names(List<String> owners) {
        return ValueText.cell(String.join(",", owners));
    }
}
