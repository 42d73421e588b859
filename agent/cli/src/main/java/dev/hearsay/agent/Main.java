package dev.hearsay.agent;

import dev.hearsay.agent.cli.Cli;
import dev.hearsay.agent.cli.output.StandardOutput;

/** Where the jar starts. */
public final class Main {
    private Main() {}

    /** Runs a command and exits with its code. */
    public static void main(String[] args) {
        // From Java 24 on, the JVM prints a warning when a library uses sun.misc.Unsafe. Both libraries work without
        // it.
        if (Runtime.version().feature() >= 24) {
            System.setProperty("msgpack.universal-buffer", "true");
            System.setProperty("io.netty.noUnsafe", "true");
        }
        // Unused features, whose classes would cost each process memory and time.
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
        System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
        int code = new Cli(StandardOutput.open(), System.err).run(args);
        // From Java 21 on, System.exit searches the jar for a logger. The last thread can simply return.
        if (code != 0 || Thread.activeCount() > 1) {
            System.exit(code);
        }
    }
}
