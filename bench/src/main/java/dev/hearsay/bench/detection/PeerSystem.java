package dev.hearsay.bench.detection;

import dev.hearsay.agent.Version;
import dev.hearsay.bench.LoopbackAgent;
import dev.hearsay.bench.events.Stopwatch;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The systems that {@link Peers} compares, and how each is run. */
enum PeerSystem {
    HEARSAY("Hearsay", "Config.lan()"),
    HEARSAY_ONE_JVM("Hearsay, one JVM", "Config.lan(), all 19 observers in one process"),
    JGROUPS("JGroups", "udp.xml: IP multicast, FD_SOCK2, FD_ALL3"),
    HAZELCAST("Hazelcast", "default Config, TCP/IP join"),
    SCALECUBE("ScaleCube", "defaultLanConfig(), TCP transport"),
    PEKKO("Pekko", "reference.conf, split brain resolver; unreachable counts as failed"),
    SERF("Serf", "profile lan, one process per member");

    private static final String NETWORK = "127.93.73";
    private static final Path BUILT = Path.of("bench/peers/target");
    private static final String THEIRS = BUILT + "/classes" + File.pathSeparator + BUILT + "/lib/*";
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    final String title;
    final String settings;

    PeerSystem(String title, String settings) {
        this.title = title;
        this.settings = settings;
    }

    static PeerSystem of(String argument) {
        for (PeerSystem system : values()) {
            if (system.argument().equals(argument)) {
                return system;
            }
        }
        throw new IllegalArgumentException("no system '" + argument + "', only "
                + Arrays.stream(values()).map(PeerSystem::argument).toList());
    }

    /** Its name on the command line. */
    String argument() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether it notices a killed process by its closed connections, so quickly that a busy machine would show. */
    boolean watchesConnections() {
        return switch (this) {
            case HEARSAY, HEARSAY_ONE_JVM, JGROUPS, HAZELCAST -> true;
            case SCALECUBE, PEKKO, SERF -> false;
        };
    }

    /** Stopped members per run. Random probing spreads widely, and these systems have time to spare while others wait. */
    int stopsPerRun() {
        return switch (this) {
            case HEARSAY, HEARSAY_ONE_JVM -> 4;
            case SERF -> 3;
            case JGROUPS, HAZELCAST, SCALECUBE, PEKKO -> 1;
        };
    }

    Pool pool() {
        return switch (this) {
            case HEARSAY -> new PrintingPool(NETWORK, PeerSystem::ours);
            case HEARSAY_ONE_JVM -> new PrintingPool(NETWORK, Trial.WATCHERS, PeerSystem::ours);
            case SERF -> new Pool.Serf(NETWORK);
            case JGROUPS, HAZELCAST, SCALECUBE, PEKKO -> new PrintingPool(NETWORK, this::theirs);
        };
    }

    private static List<String> ours(int first, int last) {
        return LoopbackAgent.java(Host.class.getName(), NETWORK, "1", String.valueOf(first), String.valueOf(last));
    }

    /** With its own libraries, which would not go together with ours. */
    private List<String> theirs(int first, int last) {
        return List.of(
                JAVA,
                "-XX:+UseSerialGC",
                "-Xmx512m",
                // Pekko needs this package.
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "-Djava.net.preferIPv4Stack=true",
                "-cp",
                THEIRS,
                "dev.hearsay.peers.PeerHost",
                argument(),
                "1",
                String.valueOf(first),
                String.valueOf(last));
    }

    /** The command that runs a {@link Stopwatch} with so many members. All systems get the same heap. */
    List<String> stopwatch(int size) {
        List<String> command = new ArrayList<>(List.of(JAVA, "-Xms2g", "-Xmx2g", "-Xmn1g", "-XX:+UseParallelGC"));
        String ours = System.getProperty("java.class.path");
        if (this == HEARSAY) {
            command.addAll(List.of("-cp", ours, Stopwatch.class.getName()));
        } else {
            command.addAll(List.of(
                    "-Djava.net.preferIPv4Stack=true",
                    "-Dhazelcast.logging.type=none",
                    "-cp",
                    THEIRS + File.pathSeparator + ours,
                    "dev.hearsay.peers.PeerStopwatch",
                    argument()));
        }
        command.add(String.valueOf(size));
        return command;
    }

    /** The version that is installed. */
    String version() throws IOException {
        return switch (this) {
            case HEARSAY, HEARSAY_ONE_JVM -> Version.text();
            case JGROUPS -> jarVersion("jgroups-");
            case HAZELCAST -> jarVersion("hazelcast-");
            case SCALECUBE -> jarVersion("scalecube-cluster-api-");
            case PEKKO -> jarVersion("pekko-cluster_2.13-");
            case SERF -> serfVersion();
        };
    }

    private static String jarVersion(String prefix) throws IOException {
        try (Stream<Path> jars = Files.list(BUILT.resolve("lib"))) {
            return jars.map(jar -> jar.getFileName().toString())
                    .filter(name -> name.startsWith(prefix))
                    .map(name -> name.substring(prefix.length(), name.lastIndexOf('.')))
                    .collect(Collectors.joining(", "));
        }
    }

    /** The package is asked first: Debian's 0.9.4 calls itself 0.8.2-dev. */
    private static String serfVersion() throws IOException {
        Process asked = new ProcessBuilder(
                        "sh", "-c", "dpkg-query -Wf '${source:Upstream-Version}' serf || serf version")
                .start();
        try (BufferedReader lines = asked.inputReader(StandardCharsets.UTF_8)) {
            return lines.lines().findFirst().orElseThrow(() -> new IOException("serf is not installed"));
        }
    }
}
