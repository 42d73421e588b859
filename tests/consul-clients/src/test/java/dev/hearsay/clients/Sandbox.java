package dev.hearsay.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.net.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Namespaces in which programs have no network but loopback, and leave no mounts behind. */
final class Sandbox implements AutoCloseable {
    private final Program holder;

    private Sandbox(Program holder) {
        this.holder = holder;
    }

    /** Skips the test if this user cannot make namespaces. */
    static Sandbox create() throws IOException, InterruptedException {
        assumeTrue(Program.works("unshare", "--net", "--mount", "ip", "link"), "needs root, unshare and ip");
        String script = "ip link set lo up && echo up && exec cat";
        Sandbox sandbox =
                new Sandbox(Program.start("sandbox", List.of("unshare", "--net", "--mount", "sh", "-c", script)));
        // Until then, the process may still be in the machine's namespaces.
        Await.until(
                "the namespaces exist",
                Duration.ofMinutes(1),
                () -> sandbox.holder.output().equals("up\n"));
        assertEquals(
                List.of("lo"),
                sandbox.run("ip", "-brief", "link", "show", "up")
                        .lines()
                        .map(line -> line.split(" ", 2)[0])
                        .toList());
        return sandbox;
    }

    /** The program gets only {@code PATH} from the environment, so a developer's settings lead it nowhere else. */
    Program start(String name, List<String> command) throws IOException {
        List<String> all = new ArrayList<>(List.of(
                "nsenter",
                "--target=" + holder.process().pid(),
                "--net",
                "--mount",
                "--wd",
                "env",
                "-i",
                "PATH=" + System.getenv("PATH")));
        all.addAll(command);
        return Program.start(name, all);
    }

    /** Returns the output of a command, which must succeed. */
    String run(String... command) throws IOException, InterruptedException {
        try (Program program = start("sandbox-command", List.of(command))) {
            program.assertSucceeds();
            return program.output();
        }
    }

    @Override
    public void close() {
        holder.close();
    }
}
