package dev.hearsay.bench;

import dev.hearsay.Hearsay;
import dev.hearsay.TlsConfig;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.JoinResult;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Gives members the certificate that {@code bench/run tls} has made. Without one, it changes nothing. */
public final class BenchTls {
    private static final @Nullable String FOLDER = System.getenv("BENCH_TLS");
    private static final int JOIN_ATTEMPTS = 10;

    private BenchTls() {}

    /** Returns a builder of a member. */
    public static Hearsay.Builder builder() {
        return FOLDER == null
                ? Hearsay.builder()
                : Hearsay.builder()
                        .tls(TlsConfig.pem(
                                        Path.of(FOLDER, "tls.crt"),
                                        Path.of(FOLDER, "tls.key"),
                                        Path.of(FOLDER, "ca.crt"))
                                .withPeers("bench"));
    }

    static List<String> flags() {
        return FOLDER == null
                ? List.of()
                : List.of(
                        "-tls-cert=" + FOLDER + "/tls.crt",
                        "-tls-key=" + FOLDER + "/tls.key",
                        "-tls-ca=" + FOLDER + "/ca.crt",
                        "-tls-peers=bench");
    }

    /**
     * Joins in up to {@value #JOIN_ATTEMPTS} attempts, and returns the last one's result. Many cold members on few cores
     * can exceed the timeout.
     */
    public static CompletableFuture<JoinResult> join(Cluster node, List<String> seeds) {
        return join(node, seeds, 1);
    }

    private static CompletableFuture<JoinResult> join(Cluster node, List<String> seeds, int attempt) {
        return node.join(seeds).thenCompose(result -> {
            if (seeds.isEmpty() || result.contacted() > 0 || attempt == JOIN_ATTEMPTS) {
                return CompletableFuture.completedFuture(result);
            }
            System.err.println("repeating a failed join: " + result);
            return join(node, seeds, attempt + 1);
        });
    }
}
