package dev.hearsay.agent.cli.peer;

import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.args.Verb;
import dev.hearsay.agent.cli.command.CliCommand;
import dev.hearsay.agent.cli.command.ValueCommand;
import dev.hearsay.agent.cli.output.ValueText;
import dev.hearsay.agent.log.AgentLog;
import dev.hearsay.agent.log.LogLevel;
import dev.hearsay.agent.log.LogRing;
import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerException;
import dev.hearsay.gossipsub.PeerTopic;
import dev.hearsay.gossipsub.Scoring;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearsay peer}: checks the flags, and starts a peer for a {@link PeerSession}. */
@Command(
        name = "peer",
        sortOptions = false,
        customSynopsis = {
            "hearsay peer sub [options] TOPIC",
            "   or: hearsay peer pub [options] TOPIC TEXT|-file=FILE",
            "   or: hearsay peer seed [options]",
            "   or: hearsay peer inspect [options] ADDRESS",
            "   or: hearsay peer id -key=FILE"
        },
        description = {
            "",
            "Takes part in a GossipSub network of libp2p, among strangers. It needs no agent. sub prints a line for each "
                    + "message, and forwards it. pub returns when a subscriber has been sent the message. seed tells "
                    + "subscribers of each other. inspect shows another peer's software, protocols, topics and round "
                    + "trip. id prints the peer id of a key.",
            "",
            "An ADDRESS is /ip4/192.0.2.7/tcp/4001, with /p2p/ID at its end if the peer there must prove that id.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay peer seed -listen=/ip4/127.0.0.1/tcp/4001 -key=seed.key",
            "  hearsay peer sub news -seed=/ip4/127.0.0.1/tcp/4001",
            "  hearsay peer pub news 'hello, strangers' -seed=/ip4/127.0.0.1/tcp/4001",
            "  hearsay peer inspect /ip4/127.0.0.1/tcp/4001"
        })
public final class PeerCommand extends CliCommand {
    private static final List<Verb> VERBS = List.of(
            Verb.of("sub", "TOPIC", ""),
            Verb.of("pub", "TOPIC TEXT", ""),
            Verb.of("seed", "", ""),
            Verb.of("inspect", "ADDRESS", ""),
            Verb.of("id", "", ""));
    private static final String NONE = "none";
    private static final String OWN_LINE = "] hearsay: ";
    private static final int SEED_CONNECTIONS = 1000;
    private static final int MAX_LIMIT = 1_000_000;
    private static final int MAX_FILE_BYTES = 1 << 20;

    @Option(
            names = "-seed",
            paramLabel = "ADDRESS",
            description = "A peer to dial, and to take other peers' addresses from, or /dnsaddr/DOMAIN. Repeatable.")
    private final List<String> seeds = new ArrayList<>();

    @Option(
            names = "-listen",
            paramLabel = "ADDRESS",
            description = "Where to accept connections, or none. Repeatable. Default: for seed, /ip4/0.0.0.0/tcp/4001; "
                    + "for sub, a free port, on loopback if all seeds are there; for pub, none.")
    private final List<String> listen = new ArrayList<>();

    @Option(
            names = "-announce",
            paramLabel = "ADDRESS",
            description = "What others are told to dial, as behind a port forwarding. Repeatable.")
    private final List<String> announce = new ArrayList<>();

    @Option(
            names = "-allow",
            paramLabel = "CIDR",
            description = "A network in which learned addresses are dialed, or none. Repeatable. Default: addresses of "
                    + "the seeds' own kind: loopback, private or public.")
    private final List<String> allow = new ArrayList<>();

    @Option(
            names = "-exempt",
            paramLabel = "CIDR",
            description = "A network in which any number of peers may share an IP address, or none. Repeatable. "
                    + "Default: the private networks. Loopback is always exempt.")
    private final List<String> exempt = new ArrayList<>();

    @Option(
            names = "-peers-per-address",
            paramLabel = "N",
            description = "How many neighbors at one IP address may enter a mesh, unless it is exempt. Default: 10.")
    private String peersPerAddress = "";

    @Option(
            names = "-max-connections-per-address",
            paramLabel = "N",
            description = "The most connections from one IP address, unless it is exempt. Default: 16, or "
                    + "-peers-per-address if that is more.")
    private String connectionsPerAddress = "";

    @Option(
            names = "-max-connections",
            paramLabel = "N",
            description = "The most connections, at least 10. Default: for seed, 1000; otherwise 200.")
    private String connections = "";

    @Option(
            names = "-key",
            paramLabel = "FILE",
            description = "The private key, which is made if the file is missing. Default: a new key, and so a new id.")
    private String key = "";

    @Option(names = "-address-book", paramLabel = "FILE", description = "Keeps learned addresses for the next start.")
    private String addressBook = "";

    @Option(
            names = "-unsigned",
            description = "The topic's messages have no author or signature, and their SHA-256 is their id.")
    private boolean unsigned;

    @Option(names = "-mplex", description = "Also speaks mplex, for peers that lack yamux.")
    private boolean mplex;

    @Option(
            names = "-file",
            paramLabel = "FILE",
            description = "With pub: takes the message from this file, byte for byte. -: standard input.")
    private String file = "";

    @Option(
            names = "-timeout",
            paramLabel = "DURATION",
            description = "With pub and inspect: how long to wait for the other side. Default: 10s.")
    private String timeoutFlag = "";

    @Option(names = "-count", paramLabel = "N", description = "With sub: exits after N messages.")
    private String count = "";

    @Option(names = "-explain", description = "Prints each neighbor's score, and the reasons, to standard error.")
    private boolean explain;

    @Option(names = "-format", paramLabel = "text|json", description = "How to print. Default: text.")
    private String format = "text";

    @Parameters(
            arity = "0..*",
            hideParamSyntax = true,
            paramLabel = "sub|pub|seed|inspect|id",
            description = "What to do.")
    private final List<String> words = new ArrayList<>();

    private Verb verb = Verb.NONE;

    public PeerCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    public Integer call() throws UsageException, InterruptedException {
        verb = Verb.choose("peer", VERBS, words, null);
        verb.arguments("peer", words, !file.isEmpty());
        checkFlags();
        PeerPrinter printer = new PeerPrinter(out, err, FlagValues.json(format));
        try {
            if (verb.name().equals("id")) {
                printer.id(Identity.loadOrCreate(FlagValues.read("-key", key, Path::of))
                        .peerId());
                return 0;
            }
            return run(printer);
        } catch (PeerException | IOException | IllegalArgumentException e) {
            err.println("Error: " + ValueText.cell(String.valueOf(e.getMessage())));
            return 1;
        }
    }

    private int run(PeerPrinter printer) throws UsageException, InterruptedException {
        Duration timeout =
                timeoutFlag.isEmpty() ? Duration.ofSeconds(10) : FlagValues.duration("-timeout", timeoutFlag);
        long messages = count.isEmpty() ? Long.MAX_VALUE : FlagValues.number("-count", count, 1, Integer.MAX_VALUE);
        byte[] message = verb.name().equals("pub") ? message() : new byte[0];
        Peer.Builder builder = builder();
        showWarnings();
        try (Peer peer = builder.start()) {
            PeerSession session = new PeerSession(peer, printer, explain);
            return switch (verb.name()) {
                case "sub" -> session.subscribe(topic(peer).join(), messages);
                case "pub" ->
                    session.publish(topic(peer).publishTimeout(timeout).join(), message);
                case "seed" -> session.seed();
                default -> session.inspect(Multiaddr.parse(words.get(1)), timeout);
            };
        }
    }

    private void checkFlags() throws UsageException {
        only("-seed", !seeds.isEmpty(), "sub", "pub");
        only("-listen", !listen.isEmpty(), "sub", "pub", "seed");
        only("-announce", !announce.isEmpty(), "sub", "pub", "seed");
        only("-allow", !allow.isEmpty(), "sub", "pub");
        only("-exempt", !exempt.isEmpty(), "sub", "pub", "seed");
        only("-peers-per-address", !peersPerAddress.isEmpty(), "sub", "pub", "seed");
        only("-max-connections-per-address", !connectionsPerAddress.isEmpty(), "sub", "pub", "seed");
        only("-max-connections", !connections.isEmpty(), "sub", "pub", "seed");
        only("-address-book", !addressBook.isEmpty(), "sub", "pub");
        only("-unsigned", unsigned, "sub", "pub");
        only("-mplex", mplex, "sub", "pub", "seed", "inspect");
        only("-file", !file.isEmpty(), "pub");
        only("-timeout", !timeoutFlag.isEmpty(), "pub", "inspect");
        only("-count", !count.isEmpty(), "sub");
        only("-explain", explain, "sub", "pub", "seed");
        if (verb.name().equals("id") && key.isEmpty()) {
            throw new UsageException("-key must be given, as -key=peer.key; a missing file is made");
        }
        boolean listens = !listen.isEmpty() && !isNone("-listen", listen);
        if (verb.name().equals("seed") && !listen.isEmpty() && !listens) {
            throw new UsageException("a seed must listen, as with -listen=/ip4/0.0.0.0/tcp/4001");
        }
        if ((verb.name().equals("sub") || verb.name().equals("pub"))
                && seeds.isEmpty()
                && addressBook.isEmpty()
                && !listens) {
            throw new UsageException("-seed or -listen must be given, as -seed=/ip4/192.0.2.7/tcp/4001");
        }
    }

    private void only(String flag, boolean given, String... verbs) throws UsageException {
        verb.only("peer", flag, given, verbs);
    }

    private static boolean isNone(String flag, List<String> values) throws UsageException {
        boolean none =
                values.stream().anyMatch(value -> value.toLowerCase(Locale.ROOT).equals(NONE));
        if (none && values.size() > 1) {
            throw new UsageException(flag + "=none excludes other values of " + flag);
        }
        return none;
    }

    private Peer.Builder builder() throws UsageException {
        Peer.Builder builder = Peer.builder();
        each("-seed", seeds, builder::seed);
        each("-announce", announce, builder::announce);
        each("-listen", isNone("-listen", listen) ? List.of() : listenAddresses(), builder::listen);
        if (isNone("-allow", allow)) {
            builder.allow();
        } else {
            each("-allow", allow, networks -> builder.allow(networks.split(",", -1)));
        }
        if (!key.isEmpty()) {
            builder.identity(FlagValues.<Path>read("-key", key, Path::of));
        }
        if (!addressBook.isEmpty()) {
            builder.addressBook(FlagValues.read("-address-book", addressBook, Path::of));
        }
        if (mplex) {
            builder.mplex();
        }
        if (verb.name().equals("seed")) {
            builder.actAsSeed().maxConnections(SEED_CONNECTIONS);
        }
        setLimits(builder);
        return builder;
    }

    private void setLimits(Peer.Builder builder) throws UsageException {
        if (isNone("-exempt", exempt)) {
            builder.exempt();
        } else {
            each("-exempt", exempt, networks -> builder.exempt(networks.split(",", -1)));
        }
        if (!peersPerAddress.isEmpty()) {
            builder.scoring(Scoring.defaults()
                    .withPeersPerAddress(FlagValues.number("-peers-per-address", peersPerAddress, 1, MAX_LIMIT)));
        }
        if (!connectionsPerAddress.isEmpty()) {
            builder.maxConnectionsPerAddress(
                    FlagValues.number("-max-connections-per-address", connectionsPerAddress, 1, MAX_LIMIT));
        }
        if (!connections.isEmpty()) {
            builder.maxConnections(FlagValues.number("-max-connections", connections, 10, MAX_LIMIT));
        }
    }

    private static void each(String flag, List<String> values, Function<String, Peer.Builder> setter)
            throws UsageException {
        for (String value : values) {
            FlagValues.read(flag, value, setter);
        }
    }

    /** A seed can only pass on the address of a subscriber that listens, so one does by default. */
    private List<String> listenAddresses() {
        if (!listen.isEmpty() || verb.name().equals("pub") || verb.name().equals("inspect")) {
            return listen;
        }
        if (verb.name().equals("seed")) {
            return List.of("/ip4/0.0.0.0/tcp/4001");
        }
        boolean local = !seeds.isEmpty()
                && seeds.stream()
                        .noneMatch(seed -> seed.toLowerCase(Locale.ROOT).contains("/dnsaddr/"))
                && seeds.stream()
                        .map(Multiaddr::parse)
                        .allMatch(seed -> seed.isLoopback() || seed.host().equalsIgnoreCase("localhost"));
        return List.of(local ? "/ip4/127.0.0.1/tcp/0" : "/ip4/0.0.0.0/tcp/0");
    }

    private PeerTopic.Builder topic(Peer peer) {
        PeerTopic.Builder topic = peer.topic(words.get(1));
        return unsigned ? topic.unsigned(MessageIds.SHA_256) : topic;
    }

    private byte[] message() throws UsageException {
        return file.isEmpty()
                ? words.get(2).getBytes(StandardCharsets.UTF_8)
                : ValueCommand.readFile(file, MAX_FILE_BYTES);
    }

    /** The library logs what it retries or drops, such as a seed that does not answer. */
    private void showWarnings() {
        LogRing ring = new LogRing();
        AgentLog.install(ring, LogLevel.WARN);
        ring.subscribe(line -> {
            int start = line.text().indexOf(OWN_LINE);
            if (line.level().compareTo(LogLevel.WARN) >= 0 && start >= 0) {
                err.println("Warning: " + line.text().substring(start + OWN_LINE.length()));
            }
        });
    }
}
