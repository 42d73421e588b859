package dev.hearsay.agent.project;

import dev.hearsay.Hearsay;
import dev.hearsay.HearsayException;
import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.project.ProjectFolder.Sibling;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.agent.tasks.Texts;
import dev.hearsay.api.Cluster;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member of a project's cluster, with its board.
 *
 * <p>Processes start in turn. Each takes a slot in the {@link ProjectFolder}, binds a port and writes it down before the next
 * begins. So each knows all earlier ones, joins them, and however many start at once, they form one cluster.
 */
public final class ProjectMember implements AutoCloseable {
    /** The settings that lead to other machines. A process that is given none of them takes those of a running one. */
    public static final List<Setting> NETWORK = List.of(
            Setting.BIND,
            Setting.ADVERTISE,
            Setting.JOIN,
            Setting.ENCRYPT,
            Setting.KEYRING_FILE,
            Setting.LABEL,
            Setting.PROFILE);

    private static final Logger LOG = LoggerFactory.getLogger(ProjectMember.class);
    private static final String LOOPBACK = "127.0.0.1";
    private static final Duration LEAVE = Duration.ofSeconds(2);

    /** Each process has a name of its own, so those that left are forgotten much sooner than among agents. */
    private static final Duration REMEMBER_LEFT = Duration.ofMinutes(10);

    private static final int REJOIN_SECONDS = 10;
    private static final int MAX_STARTS = 5;

    private final ProjectFolder folder;
    private final Cluster cluster;
    private final ScheduledExecutorService timer;
    private final Board board;
    private final Meeting meeting;

    private ProjectMember(ProjectFolder folder, Cluster cluster, List<Sibling> siblings, List<String> seeds) {
        this.folder = folder;
        this.cluster = cluster;
        this.timer = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("rejoin"));
        this.board = Board.open(cluster);
        this.meeting = new Meeting(cluster, folder, siblings, seeds);
    }

    /** Returns the folder that has a project's key and tasks. */
    public static Path folder(Path dataDir, Project project) {
        return dataDir.resolve(project.folderName());
    }

    /**
     * Starts a member, and returns when it knows what the project's other processes, running or not, have known.
     *
     * @param label how its name begins, unless the flags give one
     * @param flags of {@link Setting#NODE} and {@link #NETWORK}
     * @throws HearsayException if the node cannot start
     */
    public static ProjectMember start(Path dataDir, Project project, String label, Map<Setting, List<String>> flags)
            throws IOException, ConfigException, InterruptedException {
        for (int starts = 1; ; starts++) {
            ProjectMember member = open(folder(dataDir, project), project, label, flags);
            boolean met = false;
            try {
                // If a process ends before it has told what it knows, the next start reads its store.
                met = member.meeting.await() || starts == MAX_STARTS;
            } finally {
                if (!met) {
                    member.close();
                }
            }
            if (met) {
                var unused = member.timer.scheduleWithFixedDelay(
                        member.meeting::rejoin, REJOIN_SECONDS, REJOIN_SECONDS, TimeUnit.SECONDS);
                return member;
            }
        }
    }

    @SuppressWarnings("try") // The turn is only held.
    private static ProjectMember open(Path path, Project project, String label, Map<Setting, List<String>> given)
            throws IOException, ConfigException, InterruptedException {
        ProjectFolder folder = new ProjectFolder(path);
        try (FileLock turn = folder.awaitTurn()) {
            folder.prepare(project);
            Path store = folder.takeSlot();
            List<Sibling> siblings = folder.others();
            Map<Setting, List<String>> flags = network(given, siblings, folder);
            AgentSettings settings = new ConfigSource(List.of(), flags).read();
            String name = name(given, label, siblings);
            HostPort bind = bind(settings, siblings);
            Cluster cluster =
                    builder(settings, bind).name(name).stateStore(store).start();
            try {
                int port = bind.port() == 0 ? cluster.self().address().getPort() : bind.port();
                String host = List.of("0.0.0.0", "::").contains(bind.host()) ? LOOPBACK : bind.host();
                ProjectMember member = new ProjectMember(folder, cluster, siblings, settings.list(Setting.JOIN));
                folder.announce(name, new HostPort(host, port).toString(), flags);
                return member;
            } catch (IOException | RuntimeException e) {
                cluster.close();
                throw e;
            }
        } catch (IOException | ConfigException | InterruptedException | RuntimeException e) {
            folder.close();
            throw e;
        }
    }

    private static String name(Map<Setting, List<String>> given, String label, List<Sibling> siblings)
            throws ConfigException {
        RandomGenerator random = new SecureRandom();
        String name = given.getOrDefault(Setting.NODE, List.of(label + "-" + Texts.random(random, 4)))
                .get(0);
        if (siblings.stream().anyMatch(sibling -> sibling.name().equals(name))) {
            throw new ConfigException("a process named '" + name
                    + "' runs in this project. Give each its own -node, or leave the flag out");
        }
        return name;
    }

    /** Completes the network settings, and refuses those with which the running processes could not be met. */
    private static Map<Setting, List<String>> network(
            Map<Setting, List<String>> given, List<Sibling> siblings, ProjectFolder folder) throws ConfigException {
        Map<Setting, List<String>> flags = new EnumMap<>(Setting.class);
        flags.putAll(given);
        flags.keySet().retainAll(NETWORK);
        if (flags.isEmpty() && !siblings.isEmpty()) {
            return siblings.get(0).flags();
        }
        if (!flags.containsKey(Setting.JOIN) && !flags.containsKey(Setting.ADVERTISE)) {
            flags.putIfAbsent(Setting.BIND, List.of(LOOPBACK + ":0"));
        }
        if (!flags.containsKey(Setting.ENCRYPT)) {
            flags.putIfAbsent(Setting.KEYRING_FILE, List.of(folder.keyring().toString()));
        }
        flags.computeIfPresent(
                Setting.KEYRING_FILE,
                (setting, file) -> List.of(Path.of(file.get(0)).toAbsolutePath().toString()));
        if (!siblings.isEmpty()
                && !essence(flags).equals(essence(siblings.get(0).flags()))) {
            throw new ConfigException("'" + siblings.get(0).name()
                    + "' runs in this project with another key, label or address to bind. Use the same flags, or none,"
                    + " or end the project's other processes first");
        }
        return flags;
    }

    private static List<?> essence(Map<Setting, List<String>> flags) throws ConfigException {
        AgentSettings settings = new ConfigSource(List.of(), flags).read();
        List<Object> essence = new ArrayList<>();
        essence.add(settings.address(Setting.BIND).host());
        essence.add(settings.wire().label());
        essence.add(settings.wire().keyring());
        return essence;
    }

    /** All processes of a project get the same flags, so the first has the port, and the others take free ones. */
    private static HostPort bind(AgentSettings settings, List<Sibling> siblings) {
        HostPort bind = settings.address(Setting.BIND);
        boolean taken = siblings.stream().anyMatch(sibling -> sibling.address().endsWith(":" + bind.port()));
        return taken ? new HostPort(bind.host(), 0) : bind;
    }

    private static Hearsay.Builder builder(AgentSettings settings, HostPort bind) {
        Hearsay.Builder builder = Hearsay.builder()
                .bind(bind.host(), bind.port())
                .config(settings.config().toBuilder()
                        .reapLeftAfter(REMEMBER_LEFT)
                        .build())
                .wire(settings.wire());
        if (settings.has(Setting.ADVERTISE)) {
            HostPort advertised = settings.address(Setting.ADVERTISE);
            builder.advertise(advertised.host(), bind.port() == 0 ? 0 : advertised.port());
        }
        return builder;
    }

    public Cluster cluster() {
        return cluster;
    }

    public Board board() {
        return board;
    }

    /** Releases all claims, leaves the cluster, and frees the slot. */
    @Override
    public void close() {
        board.close();
        // A node that leaves alone would warn that nobody has its state, which here is the usual end.
        if (cluster.members().stream().filter(member -> member.status().live()).count() > 1) {
            cluster.leave()
                    .exceptionally(failure -> null)
                    .completeOnTimeout(null, LEAVE.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
        cluster.close();
        timer.shutdown();
        try {
            folder.close();
        } catch (IOException e) {
            LOG.warn("The project's slot stays locked until this process ends", e);
        }
    }
}
