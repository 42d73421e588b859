package dev.hearsay.net;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Debian's PostgreSQL server on loopback, with its data in a test's folder. */
public final class LocalPostgres {
    private final Process server;
    private final int port;

    public LocalPostgres(Path folder) throws IOException {
        Path bin = programs();
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            // PostgreSQL refuses to run as root.
            Files.setOwner(
                    folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
            command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
        }
        command.addAll(List.of(
                "sh",
                "-c",
                "$0/initdb -N -U postgres --no-locale -E UTF8 data && exec $0/postgres -D data -h 127.0.0.1 -k '' -F -p "
                        + port,
                bin.toString()));
        server = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("postgres.log").toFile())
                .start();
    }

    /** Returns the folder of the server's programs, which Debian keeps off the PATH. Skips the test if there is none. */
    public static Path programs() {
        File[] versions = new File("/usr/lib/postgresql").listFiles(each -> new File(each, "bin/initdb").exists());
        assumeTrue(versions != null && versions.length > 0, "the package postgresql is not installed");
        return versions[0].toPath().resolve("bin");
    }

    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres";
    }

    /** Returns once all clients have disconnected, and the server has ended. */
    public void stop() throws InterruptedException {
        server.destroy();
        server.waitFor();
    }
}
