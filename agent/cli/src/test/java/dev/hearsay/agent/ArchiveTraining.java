package dev.hearsay.agent;

import dev.hearsay.agent.cli.Cli;
import dev.hearsay.net.Await;
import dev.hearsay.net.Ports;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.time.Duration;

/** Loads the classes for {@link ChildJvm}'s archive: those of the launcher's archive, and the HTTP API's JSON, which that leaves out. */
final class ArchiveTraining {
    private static final Duration BOUND = Duration.ofSeconds(60);

    private ArchiveTraining() {}

    public static void main(String[] args) {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace(System.err);
            Runtime.getRuntime().halt(1);
        });
        Cli cli = new Cli(System.out, System.err);
        int code = cli.run("warm-up");
        String http = freeAddress();
        String[] agent = {"agent", "-bind=" + freeAddress(), "-rpc-addr=" + freeAddress(), "-http-addr=" + http};
        new Thread(() -> cli.run(agent)).start();
        Await.until("HTTP answers", BOUND, () -> {
            URLConnection request =
                    URI.create("http://" + http + "/v1/members").toURL().openConnection();
            request.setReadTimeout((int) BOUND.toMillis());
            try (InputStream answer = request.getInputStream()) {
                return answer.readAllBytes().length > 0;
            }
        });
        Runtime.getRuntime().halt(code);
    }

    private static String freeAddress() {
        return "127.0.0.1:" + Ports.free();
    }
}
