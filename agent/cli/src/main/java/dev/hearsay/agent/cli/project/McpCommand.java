package dev.hearsay.agent.cli.project;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.agent.Signals;
import dev.hearsay.agent.Terminal;
import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.mcp.McpServer;
import dev.hearsay.agent.mcp.StdioTransport;
import dev.hearsay.agent.mcp.Tools;
import dev.hearsay.agent.project.Project;
import dev.hearsay.agent.project.ProjectMember;
import dev.hearsay.agent.project.StartMarker;
import dev.hearsay.agent.tasks.Board;
import java.io.IOException;
import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hearsay mcp}. */
@Command(
        name = "mcp",
        sortOptions = false,
        customSynopsis = "hearsay mcp [options]",
        description = {
            "",
            "Runs a member for one AI assistant, which starts it and speaks the Model Context Protocol on standard input and "
                    + "output. The members of a project find each other, and share tasks, claims of files, messages and notes. "
                    + "When an assistant ends, its claims are free. Tasks and notes outlast all members.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  claude mcp add -s user hearsay -- hearsay mcp",
            "  gemini mcp add -s user hearsay hearsay mcp",
            "  hearsay mcp -bind=0.0.0.0 -join=desk -keyring-file=keys.json",
            "",
            "For Codex, add this to ~/.codex/config.toml:",
            "  [mcp_servers.hearsay]",
            "  command = \"hearsay\"",
            "  args = [\"mcp\"]",
            "  required = true",
            "  startup_timeout_sec = 60",
            "  default_tools_approval_mode = \"approve\"",
            "",
            "'hearsay tasks' shows the same board to people."
        })
public final class McpCommand extends ProjectCommand {
    /** How long the start waits for a client to say its name. Clients do so at once. */
    private static final int HANDSHAKE_SECONDS = 5;

    @Option(names = "-read-only", description = "Offers only the tools status and note_read.")
    private boolean readOnlyFlag;

    public McpCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    int run(Project project) throws IOException, ConfigException, InterruptedException {
        // A library that prints must not corrupt the protocol.
        System.setOut(err);
        if (Terminal.out()) {
            err.println(
                    "This command waits for an assistant's MCP messages. Ctrl-D ends it; -help shows how to set it up.");
        }
        try (StartMarker marker = StartMarker.create(ProjectMember.folder(dataDir(), project))) {
            return runMember(project, marker);
        }
    }

    private int runMember(Project project, StartMarker marker)
            throws IOException, ConfigException, InterruptedException {
        CompletableFuture<Board> board = new CompletableFuture<>();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Tools tools = new Tools(board, readOnlyFlag);
        // The client's handshake is answered while the member starts.
        DaemonThreads.start("mcp-in", () -> serve(tools, ended));
        try (ProjectMember member = readOnlyFlag
                ? ProjectMember.start(dataDir(), project, project.label(), flags())
                : ProjectMember.startAssistant(dataDir(), project, client(tools, ended), flags())) {
            board.complete(member.board());
            if (readOnlyFlag || !tools.client().isDone()) {
                marker.close();
            } else {
                var _ = member.board().appeared().thenRun(marker::close);
            }
            Signals.listen(name -> ended.complete(null));
            warn(member);
            CompletableFuture.anyOf(ended, member.cluster().closed()).join();
            return 0;
        }
    }

    /** The member's name depends on the client's. */
    private static String client(Tools tools, CompletableFuture<Void> ended) {
        CompletableFuture.anyOf(tools.client(), ended)
                .completeOnTimeout("", HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                .join();
        return tools.client().getNow("");
    }

    private void serve(Tools tools, CompletableFuture<Void> ended) {
        try {
            new StdioTransport(new McpServer(tools), out).serve(System.in);
            ended.complete(null);
        } catch (IOException | InterruptedException | RuntimeException e) {
            ended.completeExceptionally(e);
        }
    }
}
