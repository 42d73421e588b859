package dev.hearsay.rules;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a {@link ManualProgram} as its reader would. Each {@code java} or {@code hearsay agent} command starts a process, and the {@code curl} commands are repeated
 * until every expected line has appeared. Then the processes must end on SIGTERM. Other commands are not run.
 */
final class ProgramRun {
    private static final int KILLED_BY_SIGTERM = 143;
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Pattern AGENT = Pattern.compile("\\S*hearsay agent( [^&#]*).*");
    private static final String JAVA =
            "exec \"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m ";

    /** Leaves out the examples' jars, which bring a second logging library. */
    private static final String CLASS_PATH = Stream.of(
                    System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.matches(".*/examples/[^/]+/target/.*"))
            .collect(Collectors.joining(File.pathSeparator));

    private final ManualProgram program;
    private final Path classes;
    private final Duration limit;
    private final List<Process> processes = new ArrayList<>();
    private final List<Process> agents = new ArrayList<>();
    private final List<Path> logs = new ArrayList<>();
    private final StringBuilder responses = new StringBuilder();

    /** The limit applies once to the output, and once to each process's shutdown. */
    ProgramRun(ManualProgram program, Path classes, Duration limit) {
        this.program = program;
        this.classes = classes;
        this.limit = limit;
    }

    void verify() throws IOException, InterruptedException {
        check(!program.output().isEmpty(), "needs a text block that shows its output");
        String setup = program.source() + launches() + program.properties();
        boolean startsMember = setup.contains("Hearsay.builder") || setup.contains("SpringApplication");
        check(!startsMember || (setup.matches("(?is).*bind.*") && namesLoopback(setup)), "must bind to 127.0.0.1");
        Files.writeString(
                Files.createDirectories(folder()).resolve("application.properties"),
                program.withOwnAddress(String.join("\n", program.properties())));
        try {
            for (String command : program.commands()) {
                Matcher agent = AGENT.matcher(command);
                if (agent.matches()) {
                    check(command.contains("-bind") && namesLoopback(command), "must bind its agent to 127.0.0.1");
                    agents.add(start(JAVA + "dev.hearsay.agent.Main agent -http-addr=off -rpc-addr=localhost:0"
                            + agent.group(1)));
                }
            }
            for (String command : launches()) {
                processes.add(start(command));
            }
            awaitOutput();
            processes.forEach(Process::destroy);
            for (Process process : processes) {
                check(process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS), "does not end on SIGTERM");
            }
            checkNoProcessFailed();
        } finally {
            processes.forEach(Process::destroyForcibly);
            agents.forEach(Process::destroyForcibly);
        }
    }

    private Process start(String command) throws IOException {
        Path log = Files.createTempFile(folder(), "process", ".log");
        logs.add(log);
        return shell(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** Keeps the variables and arguments of commands such as {@code PORT=1 java -cp x.jar Web.java a} and {@code java -jar web.jar a}. */
    private List<String> launches() {
        Pattern launch = Pattern.compile(
                "((?:\\w+=\\S* +)*)java (?:.* )?(?:-jar \\S+|\\w+\\.java|" + program.name() + ")( [^&#]*|$).*");
        String main = JAVA + program.mainClass();
        List<String> launches = program.commands().stream()
                .map(launch::matcher)
                .filter(Matcher::matches)
                .map(command -> command.group(1) + main + command.group(2))
                .toList();
        return launches.isEmpty() ? List.of(main) : launches;
    }

    private void awaitOutput() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        List<String> requests = program.commands().stream()
                .filter(command -> command.startsWith("curl "))
                .toList();
        int answered = 0;
        while (true) {
            boolean running = processes.stream().anyMatch(Process::isAlive);
            checkNoProcessFailed();
            List<String> missing = missingLines();
            if (missing.isEmpty() && answered >= requests.size()) {
                return;
            }
            check(
                    running && System.nanoTime() - deadline < 0,
                    missing.isEmpty() ? "did not answer " + requests.get(answered) : "did not print " + missing);
            if (!requests.isEmpty() && send(requests.get(answered % requests.size()))) {
                answered++;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private boolean send(String request) throws IOException, InterruptedException {
        check(namesLoopback(request), "may only call localhost: " + request);
        Process curl = shell(request.replaceFirst("curl", "curl --silent --noproxy '*' --max-time 10"))
                .redirectErrorStream(true)
                .start();
        new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .forEach(line -> responses.append(line).append('\n'));
        return curl.waitFor() == 0;
    }

    private List<String> missingLines() throws IOException {
        List<String> printed = printed().lines().map(String::strip).toList();
        return program.output().stream()
                .filter(line -> {
                    String pattern = Stream.of(program.withOwnAddress(line).split("\\.\\.\\.", -1))
                            .map(Pattern::quote)
                            .collect(Collectors.joining(".*"));
                    return printed.stream().noneMatch(Pattern.compile(pattern).asMatchPredicate());
                })
                .toList();
    }

    private void checkNoProcessFailed() throws IOException {
        check(!printed().contains("Exception in thread"), "threw an exception");
        for (Process process : processes) {
            int status = process.isAlive() ? 0 : process.exitValue();
            check(status == 0 || status == KILLED_BY_SIGTERM, "exited with status " + status);
        }
    }

    private ProcessBuilder shell(String command) {
        ProcessBuilder shell =
                new ProcessBuilder("bash", "-c", program.withOwnAddress(command)).directory(folder().toFile());
        Map<String, String> variables = shell.environment();
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        variables.put("CLASSPATH", classes + File.pathSeparator + CLASS_PATH);
        if (program.source().contains("SpringApplication")) {
            variables.put("SERVER_ADDRESS", program.withOwnAddress("localhost"));
        }
        return shell;
    }

    private Path folder() {
        return classes.resolve(program.packageName());
    }

    private boolean namesLoopback(String text) {
        return !program.withOwnAddress(text).equals(text);
    }

    private String printed() throws IOException {
        StringBuilder all = new StringBuilder(responses);
        for (Path log : logs) {
            all.append(new String(Files.readAllBytes(log), StandardCharsets.UTF_8))
                    .append('\n');
        }
        return all.toString();
    }

    private void check(boolean condition, String problem) throws IOException {
        if (!condition) {
            throw new AssertionError("The program at " + program + " " + problem + ". Its output:\n" + printed());
        }
    }
}
