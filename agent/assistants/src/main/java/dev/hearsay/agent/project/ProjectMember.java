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
import dev.hearsay.net.NetCluster;
import dev.hearsay.node.state.NodeSharedState;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member of a project's cluster, with its board.
 *
 * <p>Processes start in turn. Each takes a slot in the {@link ProjectFolder}, binds a port, writes it down and meets the earlier
 * ones before the next begins. So however many start at once, they form one cluster, and none waits for a process that is
 * itself about to start over.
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
    static final Duration LEAVE = Duration.ofSeconds(2);

    /** Each command has a name of its own, so those that left are forgotten much sooner than among agents. */
    private static final Duration REMEMBER_LEFT = Duration.ofMinutes(10);

    private static final int REJOIN_SECONDS = 10;
    private static final int MAX_STARTS = 20;

    private final ProjectFolder folder;
    private final Cluster cluster;
    private final ScheduledExecutorService timer;
    private final Board board;
    private final Meeting meeting;
    private final MissedWrites missedWrites;
    private final SharedPort port;
    private final @Nullable StableName stableName;

    /** The silent processes that have been told to catch up. */
    private volatile List<Sibling> marked = List.of();

    /** @param client the assistant's program, if the member is to keep its name across restarts */
    private record Options(
            Path dataDir,
            Project project,
            String label,
            @Nullable String client,
            Map<Setting, List<String>> flags) {}

    private interface Chore {
        void run() throws IOException;
    }

    private ProjectMember(
            ProjectFolder folder,
            Cluster cluster,
            Board board,
            Meeting meeting,
            MissedWrites missedWrites,
            SharedPort port,
            @Nullable StableName stableName) {
        this.folder = folder;
        this.cluster = cluster;
        this.timer = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("rejoin"));
        this.board = board;
        this.meeting = meeting;
        this.missedWrites = missedWrites;
        this.port = port;
        this.stableName = stableName;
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
        return start(new Options(dataDir, project, label, null, flags));
    }

    /** Starts a member likewise, under the name that this client last had in this worktree, unless the flags give one. */
    public static ProjectMember startAssistant(
            Path dataDir, Project project, String client, Map<Setting, List<String>> flags)
            throws IOException, ConfigException, InterruptedException {
        return start(
                new Options(dataDir, project, project.label(), flags.containsKey(Setting.NODE) ? null : client, flags));
    }

    private static ProjectMember start(Options options) throws IOException, ConfigException, InterruptedException {
        ProjectFolder folder = new ProjectFolder(folder(options.dataDir, options.project));
        ProjectMember member = null;
        try {
            member = startInTurn(options, folder);
            member.meeting.meetSeeds();
            member.serve(options.dataDir, options.project);
            return member;
        } catch (IOException | ConfigException | InterruptedException | RuntimeException e) {
            if (member != null) {
                member.stop();
            }
            folder.close();
            throw e;
        }
    }

    @SuppressWarnings("try") // The turn is only held.
    private static ProjectMember startInTurn(Options options, ProjectFolder folder)
            throws IOException, ConfigException, InterruptedException {
        try (FileLock turn = folder.awaitTurn()) {
            List<Sibling> silent = new ArrayList<>();
            for (int starts = 0; starts < MAX_STARTS; starts++) {
                ProjectMember member = open(options, folder, silent);
                boolean met = false;
                try {
                    // If a process does not tell what it knows, the next start reads its store.
                    met = member.meeting.await();
                } finally {
                    if (!met) {
                        member.stop();
                    }
                }
                if (met) {
                    return member;
                }
                silent.addAll(member.meeting.silent());
            }
        }
        throw new IOException("the board cannot be read: in each of " + MAX_STARTS
                + " attempts, another process of this project ended or did not answer. Try again");
    }

    private void serve(Path dataDir, Project project) {
        board.warnFrom(empty -> warnings(dataDir, empty));
        board.holdWritesUntil(missedWrites::fetchIfBehind);
        board.holdMessagesUntil(() -> StartMarker.awaitNone(folder(dataDir, project)));
        attempt(this::markSilent);
        every(REJOIN_SECONDS, () -> {
            touchName();
            meeting.rejoin();
        });
        every(1, () -> {
            var _ = missedWrites.fetchIfBehind();
            markSilent();
            port.inherit();
        });
    }

    private void markSilent() throws IOException {
        List<Sibling> apart = meeting.apart();
        for (Sibling sibling : apart) {
            if (!marked.contains(sibling)) {
                folder.markBehind(sibling);
            }
        }
        marked = apart;
    }

    private void every(int seconds, Chore chore) {
        var _ = timer.scheduleWithFixedDelay(() -> attempt(chore), seconds, seconds, TimeUnit.SECONDS);
    }

    private void attempt(Chore chore) {
        try {
            chore.run();
        } catch (IOException e) {
            if (!timer.isShutdown()) {
                LOG.warn("Cannot use the project's folder", e);
            }
        }
    }

    private void touchName() throws IOException {
        if (stableName != null) {
            stableName.touch();
        }
    }

    private List<String> warnings(Path dataDir, boolean empty) {
        List<String> all = new ArrayList<>(port.warnings());
        all.addAll(missedWrites.warnings());
        try {
            all.addAll(meeting.warnings());
            all.addAll(empty ? MovedBoards.hint(dataDir) : List.of());
        } catch (IOException e) {
            all.add("Cannot tell whether the board is complete: " + e.getMessage());
        }
        return all;
    }

    private static ProjectMember open(Options options, ProjectFolder folder, List<Sibling> silent)
            throws IOException, ConfigException {
        Project project = options.project;
        Path path = folder(options.dataDir, project);
        folder.prepare(project);
        Path store = folder.takeSlot();
        List<Sibling> siblings = folder.others();
        Map<Setting, List<String>> flags = network(options.flags, siblings, folder);
        AgentSettings settings = new ConfigSource(List.of(), flags).read();
        List<Sibling> copied = siblings.stream()
                .filter(sibling -> silent.contains(sibling) || sibling.isSuspended())
                .toList();
        for (Sibling sibling : copied) {
            folder.copyStoreOf(sibling);
        }
        String fresh = name(options.flags, options.label, siblings);
        StableName stable = options.client == null
                ? null
                : StableName.take(
                        path,
                        project,
                        options.client,
                        fresh,
                        siblings.stream().map(Sibling::name).toList()::contains);
        String name = stable == null ? fresh : stable.name();
        SharedPort port = new SharedPort(folder, settings.address(Setting.BIND), name, flags);
        HostPort bind = port.choose();
        Cluster cluster = start(builder(settings, bind).name(name), store);
        try {
            Meeting meeting = new Meeting(cluster, folder, siblings, copied, settings.list(Setting.JOIN));
            MissedWrites missedWrites =
                    new MissedWrites(folder, meeting, () -> builder(settings, new HostPort(bind.host(), 0)));
            ProjectMember member = new ProjectMember(
                    folder,
                    cluster,
                    Board.open(cluster, project, new ListedClaims(folder, meeting::isLive)),
                    meeting,
                    missedWrites,
                    port,
                    stable);
            port.announce(bind.port() == 0 ? cluster.self().address().getPort() : bind.port());
            return member;
        } catch (IOException | RuntimeException e) {
            cluster.close();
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

    /** Starts a member on a board's file. Boards meet only now and then, so none can tell what another has deleted. */
    static Cluster start(Hearsay.Builder builder, Path store) {
        NetCluster cluster = (NetCluster) builder.stateStore(store).start();
        cluster.feature(NodeSharedState.class).mergeWithAnyCluster();
        return cluster;
    }

    private static Hearsay.Builder builder(AgentSettings settings, HostPort bind) {
        Hearsay.Builder builder = Hearsay.builder()
                .shutdownHook(false)
                .drain(Duration.ZERO)
                .bind(bind.host(), bind.port())
                .config(settings.config().toBuilder()
                        .reapLeftAfter(REMEMBER_LEFT)
                        .build())
                .wire(settings.wire());
        if (settings.declinesKey()) {
            builder.encrypt("none");
        }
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
        stop();
        attempt(folder::close);
    }

    /** Does all that {@link #close} does, but keeps the turn. */
    private void stop() {
        attempt(port::close);
        attempt(this::touchName);
        attempt(this::markSilent);
        List<Sibling> apart = marked;
        board.close();
        // A suspended process never answers a request, and must not delay the exit for that request's timeout.
        var _ = cluster.gracefulLeave().drain(LEAVE);
        cluster.close();
        timer.shutdown();
        try {
            folder.leaveSlot();
            // Only now can they read this process's store.
            for (Sibling sibling : apart) {
                folder.markBehind(sibling);
            }
        } catch (IOException e) {
            LOG.warn("Cannot hand back the project's slot", e);
        }
    }
}
