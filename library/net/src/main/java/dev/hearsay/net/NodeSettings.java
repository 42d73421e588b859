package dev.hearsay.net;

import dev.hearsay.TransportMode;
import dev.hearsay.api.Admission;
import dev.hearsay.api.Delegate;
import dev.hearsay.api.KeyringStore;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.RequestInterceptor;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.SerfConfig;
import dev.hearsay.core.Versions;
import dev.hearsay.core.membership.AdmissionRules;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.net.tls.Credentials;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.wire.WireConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A node's settings. {@link dev.hearsay.Hearsay.Builder} fills and documents them. A node gets a {@link #copy}, which
 * nobody changes.
 */
public final class NodeSettings implements Cloneable {
    public String name = "";
    /** Its tags, encoded, or its metadata on bare memberlist. */
    public Bytes meta = Bytes.EMPTY;

    public Versions versions = Versions.SERF;
    /** 0: from the wall clock. */
    public long incarnation;

    public Confinement confinement = Confinement.LOOPBACK;

    public String bindHost = "127.0.0.1";
    public int bindPort;
    /** Null: follows from what is bound. */
    public @Nullable String advertiseHost;
    /** 0: the bound one. */
    public int advertisePort;

    public Config config = Config.lan();
    public WireConfig wire = WireConfig.PLAIN;
    public TransportMode transport = TransportMode.UDP;

    /** Null: no TLS. */
    public @Nullable Credentials credentials;
    /** Ignored without Serf, like {@link #state}. */
    public SerfConfig serf = SerfConfig.DEFAULTS;

    public StateConfig state = StateConfig.DEFAULTS;
    /** The file in which shared state is kept; null: nowhere. */
    public @Nullable Path stateStore;
    /** Whether a write to the store waits for the disk. */
    public boolean stateSync;

    public AdmissionRules rules = AdmissionRules.NONE;
    public @Nullable Admission admission;

    /** Where changed keys go; null: nowhere. */
    public @Nullable KeyringStore keyringStore;
    /** Where members and clocks are remembered; null: nowhere. */
    public @Nullable Path snapshotFile;

    public boolean rejoinAfterLeave;

    /** The seeds that the member will get, which it must know before a former cluster calls. */
    public List<String> expectedSeeds = List.of();

    public boolean expectsSources;
    public boolean scriptChecks;
    public MessageConfig messages = MessageConfig.DEFAULTS;
    public Voters voters = Voters.NONE;

    /** Empty for none. */
    public String datacenter = "";

    /** For callbacks; null: the runtime's. */
    public @Nullable Executor executor;

    public @Nullable RequestInterceptor interceptor;
    /** Null: the one all nodes of the JVM share. */
    public @Nullable HearsayRuntime runtime;

    /** The application, in a cluster on bare memberlist; null if Serf is above. */
    public @Nullable Delegate delegate;

    /** Describes for the log how the node's traffic is protected. */
    String protection() {
        List<String> layers = new ArrayList<>();
        if (credentials != null) {
            layers.add(transport == TransportMode.MIXED ? "optional TLS" : "TLS");
        }
        if (wire.keyring() != null) {
            layers.add(wire.verifyIncoming() ? "gossip key" : "optional gossip key");
        }
        return "transport: " + transport.name().toLowerCase(Locale.ROOT) + "; encryption: "
                + (layers.isEmpty() ? "none" : String.join(" and ", layers))
                + (confinement == Confinement.LOOPBACK
                        ? (layers.isEmpty() ? "" : " of this machine")
                                + ", so it stays on loopback. To reach other machines, set 'encrypt'"
                        : "");
    }

    /** Returns whether the node accepts a peer that has neither a key nor a certificate. */
    boolean admitsAnyone() {
        return (credentials == null || transport == TransportMode.MIXED)
                && (wire.keyring() == null || !wire.verifyIncoming());
    }

    /** Returns an independent copy. */
    public NodeSettings copy() {
        try {
            return (NodeSettings) clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException(e);
        }
    }
}
