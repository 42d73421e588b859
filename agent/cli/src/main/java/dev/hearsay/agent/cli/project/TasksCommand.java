package dev.hearsay.agent.cli.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.Browser;
import dev.hearsay.agent.Signals;
import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.output.StandardOutput;
import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.project.ListedClaims;
import dev.hearsay.agent.project.MovedBoards;
import dev.hearsay.agent.project.Project;
import dev.hearsay.agent.project.ProjectDashboard;
import dev.hearsay.agent.project.ProjectMember;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.agent.tasks.Claims;
import dev.hearsay.agent.tasks.Item;
import dev.hearsay.agent.tasks.Note;
import dev.hearsay.agent.tasks.Overview;
import dev.hearsay.agent.tasks.Refusal;
import dev.hearsay.agent.tasks.Task;
import dev.hearsay.node.text.UnicodeText;
import java.io.CharConversionException;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearsay tasks}. */
@Command(
        name = "tasks",
        sortOptions = false,
        customSynopsis = {
            "hearsay tasks [list] [options]",
            "   or: hearsay tasks show [options] ID",
            "   or: hearsay tasks search [options] WORD...",
            "   or: hearsay tasks add [options] TITLE",
            "   or: hearsay tasks edit [options] ID",
            "   or: hearsay tasks done [options] ID RESULT",
            "   or: hearsay tasks fail [options] ID REASON",
            "   or: hearsay tasks cancel|reopen|take-back [options] ID [REASON]",
            "   or: hearsay tasks claim|check [options] [PATH...]",
            "   or: hearsay tasks send [options] TEXT",
            "   or: hearsay tasks note [options] KEY [TEXT]",
            "   or: hearsay tasks import [options] FILE",
            "   or: hearsay tasks adopt [options] OLD_PATH",
            "   or: hearsay tasks watch|dashboard|messages|notes|export|folder [options]"
        },
        description = {
            "",
            "Shows and steers the task board that the assistants in this project share through 'hearsay mcp'. It needs no "
                    + "agent, and works whether or not an assistant runs.",
            "",
            "      list|show|search  the board, one task, or those with these words",
            "      watch|dashboard   each change, or the board in a browser, until Ctrl-C",
            "      add|edit          adds a task and prints its id, or changes fields",
            "      done|fail         ends a task that nobody holds; only done unblocks",
            "      cancel|reopen     closes a task, or opens a closed one again",
            "      take-back         takes a task and its paths from their holder",
            "      claim|check       holds paths until Ctrl-C, or says who holds them",
            "      send|messages     writes to assistants, or shows messages and answers",
            "      notes|note        lists notes, or reads or replaces one; '' deletes it",
            "      export|import     tasks and notes as JSON Lines; FILE may be -",
            "      folder|adopt      where the board is kept, or fetches it after a move",
            "",
            "check exits with 2 if a path is held.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  id=$(hearsay tasks add 'Design the schema')",
            "  hearsay tasks add -after=$id 'Write the migration'",
            "  hearsay tasks edit -priority=high $id",
            "  hearsay tasks cancel $id 'We keep the old schema'",
            "  hearsay tasks watch"
        })
public final class TasksCommand extends ProjectCommand {
    /** The exit code of a check that finds a holder. */
    private static final int HELD = 2;

    private static final int MAX_IMPORT_MEGABYTES = 32;

    @Option(names = "-title", paramLabel = "TEXT", description = "With edit: the new title.")
    private @Nullable String titleFlag;

    @Option(
            names = "-priority",
            paramLabel = "urgent|high|normal|low",
            description = "With add and edit: how soon the task is given out.")
    private String priorityFlag = "";

    @Option(
            names = "-after",
            paramLabel = "ID",
            description =
                    "With add and edit: a task that must be done first. May be repeated, or a list with commas. -after= removes all.")
    private final List<String> afterFlag = new ArrayList<>();

    @Option(names = "-to", paramLabel = "NAME", description = "With send: the recipient. Default: all assistants.")
    private String toFlag = "";

    @Option(
            names = "-task",
            paramLabel = "ID",
            description = "With claim: a task to hold. Without it and paths, the next ready one.")
    private String taskFlag = "";

    @Option(
            names = "-other-worktrees",
            description = "With check: passes over holders that work in this worktree, so that they can commit.")
    private boolean otherWorktreesFlag;

    @Option(names = "-format", paramLabel = "text|json", description = "How to print. Default: text.")
    private String formatFlag = "text";

    @Option(
            names = "-http-addr",
            paramLabel = "HOST:PORT",
            description = "With dashboard: where to serve it. Default: a free port on 127.0.0.1.")
    private String httpAddrFlag = "";

    @Option(names = "-no-open", description = "With dashboard: prints the address and opens no browser.")
    private boolean noOpenFlag;

    @Parameters(
            arity = "0..*",
            hideParamSyntax = true,
            paramLabel = "VERB",
            completionCandidates = TaskVerb.Names.class,
            description = "What to do; list if it is left out.")
    private final List<String> words = new ArrayList<>();

    public TasksCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    int run(Project project) throws IOException, ConfigException, InterruptedException, UsageException {
        TaskVerb verb = verb();
        Board.Fields fields = fields();
        TaskPrinter printer = new TaskPrinter(out, FlagValues.json(formatFlag));
        if (verb == TaskVerb.FOLDER) {
            out.println(ProjectMember.folder(dataDir(), project));
            return 0;
        }
        // Only a member learns the claims of a machine that the flags name.
        if (verb == TaskVerb.CHECK && !flags().containsKey(Setting.JOIN)) {
            return check(ListedClaims.read(dataDir(), project, this::warn), project, printer);
        }
        if (verb == TaskVerb.ADOPT) {
            MovedBoards.adopt(dataDir(), Path.of(word(1)), project);
        }
        InetSocketAddress at =
                FlagValues.resolved("-http-addr", httpAddrFlag.isEmpty() ? "127.0.0.1" : httpAddrFlag, 0);
        String imported = verb == TaskVerb.IMPORT ? read(word(1)) : "";
        try (ProjectMember member =
                ProjectMember.start(dataDir(), project, Project.label(System.getProperty("user.name")), flags())) {
            Board board = member.board();
            board.claimsArrived().join();
            warn(member);
            switch (verb) {
                case SHOW -> printer.detail(board.detail(word(1)).join());
                case SEARCH -> printer.found(board.overview().join().search(String.join(" ", arguments())));
                case WATCH -> watch(member, printer);
                case DASHBOARD -> dashboard(member, at);
                case ADD ->
                    printer.added(board.add(new Board.Fields(word(1), fields.after(), fields.priority()))
                            .thenCompose(board::detail)
                            .join());
                case DONE ->
                    printer.finished(board.finish(word(1), word(2), List.of())
                            .thenCompose(done -> board.detail(done.task()))
                            .join());
                case EDIT -> changed(board, printer, board.edit(word(1), fields));
                case FAIL -> changed(board, printer, board.fail(word(1), word(2), List.of()));
                case CANCEL, REOPEN, TAKE_BACK ->
                    changed(board, printer, board.steer(word(1), Board.Action.valueOf(verb.name()), word(2)));
                case CLAIM -> claim(member, printer);
                case CHECK -> {
                    return check(board.claims().join(), project, printer);
                }
                case SEND -> printer.sent(board.send(word(1), toFlag).join());
                case MESSAGES -> printer.messages(board.messages().join());
                case NOTES -> printer.notes(board.notes().join());
                case NOTE -> note(board, printer);
                case EXPORT ->
                    board.exportLines().join().forEach(line -> out.writeBytes((line + "\n").getBytes(UTF_8)));
                case IMPORT -> printer.imported(importLines(board, imported));
                default -> printer.board(board.overview().join());
            }
        }
        return 0;
    }

    private TaskVerb verb() throws UsageException {
        TaskVerb verb = TaskVerb.of(words);
        verb.checkFlag("-title", titleFlag != null);
        verb.checkFlag("-priority", !priorityFlag.isEmpty());
        verb.checkFlag("-after", !afterFlag.isEmpty());
        verb.checkFlag("-to", !toFlag.isEmpty());
        verb.checkFlag("-task", !taskFlag.isEmpty());
        verb.checkFlag("-other-worktrees", otherWorktreesFlag);
        verb.checkFlag("-http-addr", !httpAddrFlag.isEmpty());
        verb.checkFlag("-no-open", noOpenFlag);
        return verb;
    }

    private String word(int index) {
        return index < words.size() ? words.get(index) : "";
    }

    private List<String> arguments() {
        return words.subList(1, words.size());
    }

    /** An empty -after is a mistake with add, where it comes from an unset variable of the shell. */
    private Board.Fields fields() {
        List<String> after = word(0).equals(TaskVerb.EDIT.text()) && afterFlag.equals(List.of(""))
                ? List.of()
                : afterFlag.stream()
                        .flatMap(ids -> Arrays.stream(ids.split(",", -1)))
                        .toList();
        return new Board.Fields(titleFlag, afterFlag.isEmpty() ? null : after, Task.Priority.parse(priorityFlag));
    }

    private void changed(Board board, TaskPrinter printer, CompletableFuture<?> change) {
        change.join();
        printer.changed(board.detail(word(1)).join(), board.overview().join());
    }

    private void note(Board board, TaskPrinter printer) {
        if (words.size() == 2) {
            printer.note(board.note(word(1)).join());
            return;
        }
        List<Item> replaced = board.note(word(1))
                .thenApply(Note::versions)
                .exceptionally(none -> List.of())
                .join();
        printer.written(board.writeNote(word(1), word(2), replaced::contains).join(), replaced);
    }

    /** People name paths from where they stand, as with any command. */
    private List<String> paths() {
        return arguments().stream()
                .map(path -> path.isBlank() || new File(path).isAbsolute() ? path : startFolder() + "/" + path)
                .toList();
    }

    private int check(List<Claims> all, Project project, TaskPrinter printer) {
        // A link that leads out of the project cannot be claimed, but it can be committed.
        List<String> claimable = paths().stream()
                .filter(path -> !project.worktree(path).isEmpty() || !Files.isSymbolicLink(Path.of(path)))
                .toList();
        List<Claims> counted = all.stream()
                .filter(claims -> !otherWorktreesFlag
                        || !claims.worktrees().contains(project.root().toString()))
                .toList();
        List<Board.HeldPath> held = Claims.overlapping(counted, claimable, project);
        printer.held(held, counted);
        return held.isEmpty() ? 0 : HELD;
    }

    private void claim(ProjectMember member, TaskPrinter printer) throws IOException {
        CompletableFuture<Object> ended = untilInterrupted(member);
        Board board = member.board();
        Board.Claimed claimed = board.visit()
                .thenCompose(listed -> board.claim(taskFlag, paths()))
                .join();
        printer.claimed(claimed);
        while (!ended.isDone()) {
            CompletableFuture<Board.News> waiting = board.await(Duration.ofHours(1));
            if (CompletableFuture.anyOf(waiting, ended).join() instanceof Board.News news) {
                if (!news.messages().isEmpty()) {
                    printer.messages(news.messages());
                }
                if (!news.lostTasks().isEmpty() || !news.lostPaths().isEmpty()) {
                    throw new IOException("another member has taken or ended this claim. " + Refusal.command("list")
                            + " shows the board");
                }
            }
        }
    }

    private static String read(String file) throws IOException {
        try (InputStream in = file.equals("-") ? System.in : new FileInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_IMPORT_MEGABYTES << 20);
            if (in.read() >= 0) {
                throw new IOException(
                        file + " has more than " + MAX_IMPORT_MEGABYTES + " MiB, which is the limit. Split it");
            }
            return UnicodeText.decode(bytes);
        } catch (CharConversionException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    private Board.Imported importLines(Board board, String text) throws IOException {
        try {
            return board.importLines(text).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Refusal refusal) {
                throw new IOException(
                        (word(1).equals("-") ? "standard input" : word(1)) + ", " + refusal.reason()
                                + " Nothing was imported.",
                        e);
            }
            throw e;
        }
    }

    /** Completes at Ctrl-C, or when the node has stopped. */
    private static CompletableFuture<Object> untilInterrupted(ProjectMember member) {
        CompletableFuture<Void> signal = new CompletableFuture<>();
        Signals.listen(name -> signal.complete(null));
        return CompletableFuture.anyOf(signal, member.cluster().closed());
    }

    private void watch(ProjectMember member, TaskPrinter printer) throws InterruptedException {
        Semaphore changes = new Semaphore(0);
        CompletableFuture<Object> ended = untilInterrupted(member);
        var _ = ended.whenComplete((signal, failure) -> changes.release());
        if (out instanceof StandardOutput standard) {
            standard.whenUnread(() -> ended.complete(true));
        }
        member.board().watch(changes::release);
        Overview before = null;
        while (!ended.isDone() && !out.checkError()) {
            Overview now = member.board().overview().join();
            printer.changes(before, now);
            before = now;
            changes.acquire();
            changes.drainPermits();
        }
        ended.getNow(true);
    }

    private void dashboard(ProjectMember member, InetSocketAddress at) throws IOException, ConfigException {
        CompletableFuture<Object> ended = untilInterrupted(member);
        try (ProjectDashboard dashboard = new ProjectDashboard(member, ended)) {
            URI page = dashboard.start(at);
            out.println("Board: " + page);
            out.println("Token: " + dashboard.token());
            boolean shown = !noOpenFlag && Browser.here().open(page);
            out.println((shown ? "It opens in your browser. " : "") + "Paste the token there. Ctrl-C ends it.");
            out.flush();
            ended.join();
        }
    }
}
