package dev.hearsay.agent.cli;

import dev.hearsay.agent.Browser;
import dev.hearsay.agent.Signals;
import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.project.Project;
import dev.hearsay.agent.project.ProjectDashboard;
import dev.hearsay.agent.project.ProjectMember;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.agent.tasks.Overview;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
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
            "   or: hearsay tasks add [options] TITLE",
            "   or: hearsay tasks done [options] ID RESULT",
            "   or: hearsay tasks watch [options]",
            "   or: hearsay tasks dashboard [options]",
            "   or: hearsay tasks folder [options]"
        },
        description = {
            "",
            "Shows and steers the task board that the assistants in this project share through 'hearsay mcp'. It needs no "
                    + "agent, and works whether or not an assistant runs.",
            "",
            "add prints the new task's id. done finishes a task that nobody holds. watch prints each change, and dashboard "
                    + "shows the board in the browser, both until Ctrl-C. folder prints where the key and the tasks are kept.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  id=$(hearsay tasks add 'Design the schema')",
            "  hearsay tasks add -after=$id 'Write the migration'",
            "  hearsay tasks watch"
        })
final class TasksCommand extends ProjectCommand {
    /** Each verb with the arguments that it takes. */
    private static final Map<String, List<String>> VERBS = Map.of(
            "list", List.of(),
            "show", List.of("ID"),
            "add", List.of("TITLE"),
            "done", List.of("ID", "RESULT"),
            "watch", List.of(),
            "dashboard", List.of(),
            "folder", List.of());

    @Option(
            names = "-after",
            paramLabel = "ID",
            description = "With add: a task that must be done first. May be repeated, or a list with commas.")
    private final List<String> afterFlag = new ArrayList<>();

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
            paramLabel = "list|show|add|done|watch|dashboard|folder",
            description = "What to do; list if it is left out.")
    private final List<String> words = new ArrayList<>();

    TasksCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    int run(Project project) throws IOException, ConfigException, InterruptedException, UsageException {
        String verb = verb();
        TaskPrinter printer = new TaskPrinter(out, FlagValues.json(formatFlag));
        if (verb.equals("folder")) {
            out.println(ProjectMember.folder(dataDir(), project));
            return 0;
        }
        InetSocketAddress at =
                FlagValues.resolved("-http-addr", httpAddrFlag.isEmpty() ? "127.0.0.1" : httpAddrFlag, 0);
        try (ProjectMember member = start(project, Project.label(System.getProperty("user.name")))) {
            Board board = member.board();
            switch (verb) {
                case "show" -> printer.detail(board.detail(words.get(1)).join());
                case "add" ->
                    printer.added(board.add(words.get(1), after())
                            .thenCompose(board::detail)
                            .join());
                case "done" ->
                    printer.finished(board.finish(words.get(1), words.get(2), List.of())
                            .thenCompose(done -> board.detail(done.task()))
                            .join());
                case "watch" -> watch(member, printer);
                case "dashboard" -> dashboard(member, at);
                default -> printer.board(board.overview().join());
            }
        }
        return 0;
    }

    private String verb() throws UsageException {
        String verb = words.isEmpty() ? "list" : words.get(0);
        List<String> takes = VERBS.get(verb);
        if (takes == null) {
            throw new UsageException("'" + verb + "' is none of list, show, add, done, watch, dashboard and folder");
        }
        if (Math.max(0, words.size() - 1) != takes.size()) {
            throw new UsageException(verb + " takes " + (takes.isEmpty() ? "no arguments" : String.join(" and ", takes))
                    + (!takes.isEmpty() && words.size() - 1 > takes.size()
                            ? "; put a text of several words in quotes"
                            : ""));
        }
        if (!afterFlag.isEmpty() && !verb.equals("add")) {
            throw new UsageException("-after goes with add only");
        }
        if ((noOpenFlag || !httpAddrFlag.isEmpty()) && !verb.equals("dashboard")) {
            throw new UsageException("-http-addr and -no-open go with dashboard only");
        }
        return verb;
    }

    private List<String> after() {
        return afterFlag.stream()
                .flatMap(ids -> Arrays.stream(ids.split(",", -1)))
                .toList();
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
        var unused = ended.whenComplete((signal, failure) -> changes.release());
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
