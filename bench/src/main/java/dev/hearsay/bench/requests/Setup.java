package dev.hearsay.bench.requests;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.bench.BenchTls;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import dev.hearsay.wire.WireConfig;

/** The ways in which a pair of nodes is measured. */
enum Setup {
    DEFAULT,
    DIRECT,
    ENCRYPTED;

    Cluster start(String name) {
        Hearsay.Builder builder = (this == ENCRYPTED ? Hearsay.builder() : BenchTls.builder())
                .name(name)
                .bind(Responder.HOST, 0);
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
