package dev.hearsay.clients;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A small program around a client library. Its arguments are its name, and the host and port of the agent. It registers a service of its
 * name with the tag {@code client} and a check that says "all is well". It prints "sees" and the instances of {@code web} whenever they may
 * have changed. When its input ends, it deregisters and exits.
 */
record Application(String name, Program program) implements Client {
    /** Starts the program that Maven has built in {@code apps/NAME}, with these options of the JVM. */
    static Application java(String name, String... options) throws IOException {
        Path built = Path.of("apps", name, "target");
        String classPath =
                built.resolve("classes") + File.pathSeparator + Files.readString(built.resolve("classpath.txt"));
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m"));
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", classPath, "dev.hearsay.clients.app.Follow"));
        return start(name, command.toArray(String[]::new));
    }

    static Application python() throws IOException, InterruptedException {
        // Only the system's Python sees Debian's packages.
        String python = Program.works("python3", "-c", "import consul") ? "python3" : "/usr/bin/python3";
        assumeTrue(Program.works(python, "-c", "import consul"), "python3-consul is not installed");
        return start("python-consul", python, "src/test/python/follow.py");
    }

    static Application node() throws IOException, InterruptedException {
        assumeTrue(Program.works("npm", "--version"), "npm is not installed");
        Path folder = Files.createDirectories(Path.of("target", "node"));
        for (String file : List.of("package.json", "package-lock.json", "follow.mjs")) {
            Files.copy(Path.of("src/test/node", file), folder.resolve(file), StandardCopyOption.REPLACE_EXISTING);
        }
        try (Program install = Program.start(
                "npm",
                List.of(
                        "npm",
                        "ci",
                        "--prefix=" + folder,
                        "--prefer-offline",
                        "--ignore-scripts",
                        "--no-audit",
                        "--no-update-notifier"))) {
            install.assertSucceeds();
        }
        return start("npm-consul", "node", folder.resolve("follow.mjs").toString());
    }

    private static Application start(String name, String... program) throws IOException {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(List.of(name, Shop.FRONT, String.valueOf(Shop.CONSUL_PORT)));
        return new Application(name, Program.start(name, command));
    }

    @Override
    public Set<String> sees() throws IOException {
        String latest = program.output()
                .lines()
                .filter(line -> line.startsWith("sees"))
                .reduce("sees", (earlier, later) -> later);
        return Stream.of(latest.split(" ")).skip(1).collect(Collectors.toSet());
    }

    /** Ends its input, and waits for a clean exit. */
    void stop() throws IOException, InterruptedException {
        program.process().getOutputStream().close();
        program.assertSucceeds();
    }
}
