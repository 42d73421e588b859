package dev.hearsay.agent.cli.project;

import dev.hearsay.HearsayException;
import dev.hearsay.agent.Causes;
import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.command.PlainCommand;
import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.log.AgentLog;
import dev.hearsay.agent.log.ConsoleLog;
import dev.hearsay.agent.log.LogLevel;
import dev.hearsay.agent.log.LogRing;
import dev.hearsay.agent.project.Project;
import dev.hearsay.agent.project.ProjectMember;
import dev.hearsay.agent.tasks.Refusal;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that becomes a member of a project's cluster. It logs to standard error. */
abstract class ProjectCommand extends PlainCommand {
    @Option(
            names = "-project",
            order = 100,
            paramLabel = "DIR",
            description =
                    "A folder of the project. All worktrees of a Git repository are one project. Default: this folder.")
    private String projectFlag = ".";

    @Option(
            names = "-data-dir",
            order = 101,
            paramLabel = "DIR",
            description =
                    "Where each project has a folder for its key and tasks. Default: ~/.local/state/hearsay/projects.")
    private String dataDirFlag = "";

    @Option(
            names = "-node",
            order = 102,
            paramLabel = "NAME",
            description =
                    "Name of this member, unique in the cluster. Default: a word and four random characters, which an assistant keeps across restarts.")
    private String nodeFlag = "";

    @Option(
            names = "-bind",
            order = 110,
            paramLabel = "HOST[:PORT]",
            description =
                    "Where to listen for other machines. The project's further processes take free ports. Default: "
                            + "loopback, or 0.0.0.0:7946 with -join or -advertise.")
    private String bindFlag = "";

    @Option(
            names = "-advertise",
            order = 111,
            paramLabel = "HOST[:PORT]",
            description = "Where others reach this member, if not where it listens.")
    private String advertiseFlag = "";

    @Option(
            names = "-join",
            order = 112,
            paramLabel = "ADDR",
            description = "A member on another machine, tried again until it answers. May be repeated.")
    private final List<String> joinFlag = new ArrayList<>();

    @Option(names = "-retry-join", order = 113, paramLabel = "ADDR", description = "The same as -join.")
    private final List<String> retryJoinFlag = new ArrayList<>();

    @Option(
            names = "-keyring-file",
            order = 114,
            paramLabel = "FILE",
            description = "Keys as a JSON list, the same on all machines. Default: the project's own key.")
    private String keyringFileFlag = "";

    @Option(names = "-encrypt", order = 115, paramLabel = "KEY", description = "One key instead of -keyring-file.")
    private String encryptFlag = "";

    @Option(names = "-label", order = 116, paramLabel = "NAME", description = "Talks only to members with this label.")
    private String labelFlag = "";

    @Option(
            names = "-profile",
            order = 117,
            paramLabel = "lan|wan|local",
            description = "Timings for the network between the members. Default: lan.")
    private String profileFlag = "";

    @Option(
            names = "-log-level",
            order = 120,
            paramLabel = "LEVEL",
            description = "The least level to log on standard error: trace, debug, info, warn or err. Default: warn.")
    private String logLevelFlag = "warn";

    ProjectCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    /** Does the work; returns the exit code. */
    abstract int run(Project project) throws IOException, ConfigException, InterruptedException, UsageException;

    @Override
    @SuppressWarnings("try") // The log only runs.
    public final Integer call() throws UsageException {
        LogLevel level = FlagValues.level("-log-level", logLevelFlag);
        if (!Files.isDirectory(Path.of(projectFlag))) {
            throw UsageException.invalid("-project", projectFlag, "there is no such folder");
        }
        LogRing ring = new LogRing();
        AgentLog.install(ring, level);
        if (level.compareTo(LogLevel.WARN) >= 0) {
            AgentLog.omitActivity();
        }
        try (ConsoleLog log = ConsoleLog.start(ring, () -> level, err)) {
            return run(Project.of(Path.of(projectFlag)));
        } catch (ConfigException e) {
            throw new UsageException(e);
        } catch (FileSystemException e) {
            String reason = e.getReason() == null ? "this user cannot create or write it" : e.getReason();
            return fail("cannot use " + e.getFile() + " (" + reason + "). Mend that, or choose another -data-dir");
        } catch (IOException | HearsayException | IllegalArgumentException e) {
            return fail(e.getMessage());
        } catch (CompletionException | Refusal e) {
            Throwable cause = Causes.unwrap(e);
            return fail(cause instanceof Refusal refusal ? refusal.forCommand() : cause.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    private int fail(@Nullable String message) {
        err.println("Error: " + PlainText.block(String.valueOf(message)));
        return 1;
    }

    /** Returns the folder in which the command acts as if it had been started. */
    final Path startFolder() {
        return Path.of(projectFlag).toAbsolutePath();
    }

    /** Prints why the board may be incomplete. */
    final void warn(ProjectMember member) {
        member.board().warnings().join().forEach(this::warn);
    }

    final void warn(String warning) {
        err.println("Warning: " + PlainText.line(warning));
    }

    /** Returns the member's settings. */
    final Map<Setting, List<String>> flags() {
        Map<Setting, List<String>> flags = new EnumMap<>(Setting.class);
        flags.put(Setting.NODE, List.of(nodeFlag));
        flags.put(Setting.BIND, List.of(bindFlag));
        flags.put(Setting.ADVERTISE, List.of(advertiseFlag));
        flags.put(
                Setting.JOIN,
                Stream.concat(joinFlag.stream(), retryJoinFlag.stream()).toList());
        flags.put(Setting.KEYRING_FILE, List.of(keyringFileFlag));
        flags.put(Setting.ENCRYPT, List.of(encryptFlag));
        flags.put(Setting.LABEL, List.of(labelFlag));
        flags.put(Setting.PROFILE, List.of(profileFlag));
        flags.values().removeIf(values -> String.join("", values).isEmpty());
        return flags;
    }

    /**
     * XDG_STATE_HOME is not read. Some assistants pass it on to their servers and some do not, and those would not find each
     * other.
     */
    final Path dataDir() {
        String home = System.getenv().getOrDefault("HOME", "");
        return dataDirFlag.isEmpty()
                ? Path.of(home.isEmpty() ? System.getProperty("user.home") : home, ".local/state/hearsay/projects")
                : Path.of(dataDirFlag).toAbsolutePath();
    }
}
