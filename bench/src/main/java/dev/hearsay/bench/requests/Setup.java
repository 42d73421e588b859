package dev.hearsay.bench.requests;

import dev.hearsay.Hearsay;
import dev.hearsay.TlsConfig;
import dev.hearsay.api.Cluster;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import dev.hearsay.wire.WireConfig;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The ways in which a pair of nodes is measured. */
enum Setup {
    DEFAULT,
    DIRECT,
    ENCRYPTED;

    /** The folder with the certificate that {@code bench/run tls} has made. */
    private static final @Nullable String TLS = System.getenv("BENCH_TLS");

    Cluster start(String name) {
        Hearsay.Builder builder = Hearsay.builder().name(name).bind(Responder.HOST, 0);
        if (TLS != null && this != ENCRYPTED) {
            builder.tls(TlsConfig.pem(Path.of(TLS, "tls.crt"), Path.of(TLS, "tls.key"), Path.of(TLS, "ca.crt"))
                    .withPeers("bench"));
        }
        return (switch (this) {
                    case DEFAULT -> builder;
                    case DIRECT -> builder.executor(Runnable::run);
                    case ENCRYPTED ->
                        builder.wire(WireConfig.PLAIN.toBuilder()
                                .keyring(Keyring.of(GossipKey.of(new byte[32])))
                                .build());
                })
                .start();
    }
}
