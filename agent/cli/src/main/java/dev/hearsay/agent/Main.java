package dev.hearsay.agent;

import dev.hearsay.agent.cli.Cli;
import dev.hearsay.agent.cli.output.StandardOutput;

/** Where the jar starts. */
public final class Main {
    private Main() {}

    /** Runs a command and exits with its code. */
    public static void main(String[] args) {
        if (args.length > 0 && args[0].equals("agent")) {
            // First of all, because HUP would end the JVM. No file has been read yet, so there is nothing to reload.
            Signals.on("HUP", () -> {});
        }
        // By default Java starts programs through a helper, which refuses this JVM once an update has replaced it.
        if (System.getProperty("os.name").equals("Linux")) {
            System.getProperties().putIfAbsent("jdk.lang.Process.launchMechanism", "FORK");
        }
        // The JVM prints a warning when a library uses sun.misc.Unsafe. Both libraries work without it.
        System.setProperty("msgpack.universal-buffer", "true");
        System.setProperty("io.netty.noUnsafe", "true");
        // Unused features, whose classes would cost each process memory and time.
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
        System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
        int code = new Cli(StandardOutput.open(), System.err).run(args);
        // System.exit searches the jar for a logger. The last thread can simply return.
        if (code != 0 || Thread.activeCount() > 1) {
            System.exit(code);
        }
    }
}
