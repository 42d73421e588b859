package dev.hearsay.agent.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.project.Project;
import dev.hearsay.agent.project.ProjectMember;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Does for {@code mcp} and {@code tasks} what {@link WarmUpCommand} does for the others, in a temporary project. */
@Command(name = "warm-up-mcp", hidden = true)
final class McpWarmUpCommand implements Callable<Integer> {
    private static final List<String> CALLS = List.of(
            "'initialize'",
            "'tools/list'",
            "'tools/call','params':{'name':'claim'}",
            "'tools/call','params':{'name':'claim','arguments':{'paths':['warm']}}",
            "'tools/call','params':{'name':'send','arguments':{'text':'up'}}",
            "'tools/call','params':{'name':'wait'}",
            "'tools/call','params':{'name':'status'}");

    @Override
    public Integer call() throws IOException, ConfigException, InterruptedException {
        Path folder = Files.createTempDirectory("hearsay-warm-up-");
        try {
            PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
            Cli cli = new Cli(nowhere, nowhere);
            String project = "-project=" + folder;
            String data = "-data-dir=" + folder;
            cli.run("tasks", project, data, "add", "warm up");
            try (ProjectMember other = ProjectMember.start(folder, Project.of(folder), "warm", Map.of())) {
                other.board().introduce("").join();
                System.setIn(new ByteArrayInputStream(session().getBytes(UTF_8)));
                return cli.run("mcp", project, data);
            }
        } finally {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static String session() {
        return CALLS.stream()
                .map(call -> "{'jsonrpc':'2.0','id':" + CALLS.indexOf(call) + ",'method':" + call + "}\n")
                .collect(Collectors.joining())
                .replace('\'', '"');
    }
}
