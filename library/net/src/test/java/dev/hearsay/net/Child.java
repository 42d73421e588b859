package dev.hearsay.net;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/** Runs a class of the tests in a process of its own, on which a shell has set limits, or mounted something that only it sees. */
public final class Child {
    private static final int SECONDS = 60;

    private Child() {}

    /**
     * Runs it to its end.
     *
     * @param setting what the shell does first
     * @return what it has said
     */
    public static String run(String setting, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        return say(List.of("sh", "-c", setting + " && exec \"$@\"", "sh"), main, arguments);
    }

    /** The same where it may mount; where the system does not let us, the test is skipped. */
    public static String runWithMounts(String setting, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        Process probe = new ProcessBuilder("unshare", "-r", "-m", "mount", "-t", "tmpfs", "none", "/tmp").start();
        Assumptions.assumeTrue(probe.waitFor() == 0, "nothing may be mounted here");
        return say(List.of("unshare", "-r", "-m", "sh", "-c", setting + " && exec \"$@\"", "sh"), main, arguments);
    }

    /** The same in a network of its own, whose loopback has that rate, as {@code tc} spells it. Skips the test where that is not possible. */
    static String runOnSlowLoopback(String rate, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        String setting =
                "ip link set lo up mtu 1500 && tc qdisc add dev lo root tbf rate " + rate + " burst 16kb latency 500ms";
        return runInOwnNetwork(setting, main, arguments);
    }

    /** The same with a network and mounts of its own. Skips the test where the setting fails. */
    static String runInOwnNetwork(String setting, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        Process probe = new ProcessBuilder("unshare", "-r", "-n", "-m", "sh", "-c", setting).start();
        Assumptions.assumeTrue(probe.waitFor() == 0, "no network namespace can be made here with: " + setting);
        return say(
                List.of("unshare", "-r", "-n", "-m", "sh", "-c", setting + " && exec \"$@\"", "sh"), main, arguments);
    }

    private static String say(List<String> before, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(before);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp"));
        command.add(System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")));
        command.add(main.getName());
        command.addAll(List.of(arguments));
        Process child = new ProcessBuilder(command).redirectErrorStream(true).start();
        child.getOutputStream().close();
        try {
            String said = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return child.waitFor(SECONDS, TimeUnit.SECONDS) ? said : said + "and it does not end";
        } finally {
            child.destroyForcibly();
        }
    }
}
