package dev.hearsay.agent;

import dev.hearsay.Hearsay;
import dev.hearsay.HearsayException;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.SecuritySettings;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.service.ScriptChecks;
import dev.hearsay.agent.state.KeyringFile;
import dev.hearsay.agent.state.RotatedKeys;
import dev.hearsay.api.service.Prefer;
import dev.hearsay.core.Versions;
import dev.hearsay.net.NetCluster;
import dev.hearsay.node.file.PrivateFiles;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import dev.hearsay.node.text.HostPort;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts an agent's node from its settings. */
final class NodeStart {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStart.class);

    private NodeStart() {}

    /**
     * Starts the node, without its {@linkplain AgentCluster#startServices services}.
     *
     * @throws HearsayException if an address cannot be bound, or {@link Hearsay.Builder#start} fails otherwise
     */
    static AgentCluster start(AgentSettings settings) {
        if (settings.has(Setting.DATA_DIR)) {
            makeDirectory(settings.file(Setting.DATA_DIR));
        }
        HostPort bind = settings.address(Setting.BIND);
        Hearsay.Builder builder = Hearsay.builder()
                .shutdownHook(false)
                .drain(Duration.ZERO)
                .bind(bind.host(), bind.port())
                .tags(settings.tags())
                .prefer(Prefer.valueOf(settings.text(Setting.PREFER).toUpperCase(Locale.ROOT)))
                .voters(settings.<String>list(Setting.VOTERS).toArray(new String[0]))
                .maxLeaseTerm(settings.time(Setting.MAX_LEASE_TERM))
                .config(settings.config())
                .serf(settings.serf())
                .wire(settings.wire())
                .versions(versions(settings.number(Setting.PROTOCOL)))
                .validateNames(settings.on(Setting.VALIDATE_NODE_NAMES))
                .scriptChecks(settings.scriptChecks() != ScriptChecks.OFF)
                .state(settings.state());
        if (settings.declinesKey()) {
            builder.encrypt("none");
        } else if (settings.hasLocalKey()) {
            builder.confine();
        }
        SecuritySettings security = new SecuritySettings(settings);
        builder.transport(security.transport());
        Optional.ofNullable(security.tls()).ifPresent(builder::tls);
        if (settings.has(Setting.LEASE_GROUP)) {
            builder.leaseGroup(settings.text(Setting.LEASE_GROUP));
        }
        if (settings.has(Setting.NODE)) {
            builder.name(settings.text(Setting.NODE));
        }
        if (settings.has(Setting.ADVERTISE)
                && !settings.address(Setting.ADVERTISE).host().isEmpty()) {
            HostPort advertised = settings.address(Setting.ADVERTISE);
            builder.advertise(advertised.host(), advertised.port());
        }
        if (settings.has(Setting.ALLOW_CIDR)) {
            builder.allow(settings.<String>list(Setting.ALLOW_CIDR).toArray(new String[0]));
        }
        if (settings.has(Setting.STATE_FILE)) {
            builder.stateStore(settings.file(Setting.STATE_FILE), settings.on(Setting.STATE_SYNC));
        }
        if (settings.has(Setting.KEYRING_FILE)) {
            builder.keyringStore(new KeyringFile(settings.file(Setting.KEYRING_FILE)));
        } else if (settings.hasFixedKey() && settings.has(Setting.ROTATED_KEYS_FILE)) {
            keepRotatedKeys(builder, settings);
        }
        if (!settings.announcedDatacenter().isEmpty()) {
            builder.datacenter(settings.announcedDatacenter());
        }
        if (settings.has(Setting.SNAPSHOT)) {
            builder.snapshotFile(settings.file(Setting.SNAPSHOT), settings.on(Setting.REJOIN));
        }
        Joining.expect(builder, settings);
        AgentCluster cluster = new AgentCluster((NetCluster) builder.start(), settings);
        reportExposure(settings, cluster.conditionList());
        return cluster;
    }

    private static void keepRotatedKeys(Hearsay.Builder builder, AgentSettings settings) {
        Path file = settings.file(Setting.ROTATED_KEYS_FILE);
        GossipKey configured = settings.value(Setting.ENCRYPT, Keyring.class).primary();
        RotatedKeys store = new RotatedKeys(file, configured);
        try {
            Keyring keys = store.load();
            if (!keys.primary().equals(configured)) {
                LOG.warn(
                        "The configured key has been rotated, so the keys in {} are used. New agents need the new key."
                                + " If the cluster has returned to the configured key, delete that file and restart the agent",
                        file);
            }
            builder.wire(settings.wire().toBuilder().keyring(keys).build()).keyringStore(store);
        } catch (IOException e) {
            throw new HearsayException(
                    "cannot read the keys in " + file + ": " + e.getMessage()
                            + ". Move it away, and configure the cluster's present key",
                    e);
        }
    }

    private static void reportExposure(AgentSettings settings, ConditionList conditions) {
        Stream<Path> named = Stream.of(
                        Setting.DATA_DIR,
                        Setting.KEYRING_FILE,
                        Setting.ROTATED_KEYS_FILE,
                        Setting.SERVICES_FILE,
                        Setting.HTTP_ACCESS_FILE,
                        Setting.HTTP_TOKEN_FILE,
                        Setting.TOKEN_FILE,
                        Setting.TLS_KEY,
                        Setting.TLS_PASSWORD_FILE,
                        Setting.HTTPS_KEY)
                .filter(settings::has)
                .map(settings::file);
        List<Path> readable = Stream.concat(named, settings.filesWithSecrets().stream())
                .filter(PrivateFiles::isExposed)
                .map(Path::toAbsolutePath)
                .distinct()
                .toList();
        if (!readable.isEmpty()) {
            conditions.raise(
                    ConditionKind.FILES_EXPOSED,
                    "every user may read " + readable,
                    "run chmod o-rwx on each. A restart clears this");
        }
    }

    private static void makeDirectory(Path directory) {
        try {
            PrivateFiles.createFolder(directory);
        } catch (IOException e) {
            throw new HearsayException(
                    "cannot create the data directory " + directory + ": create it for this user, or choose another ("
                            + e + ")",
                    e);
        }
    }

    private static Versions versions(int protocol) {
        Versions serf = Versions.SERF;
        return new Versions(
                serf.protocolMin(),
                serf.protocolMax(),
                serf.protocol(),
                serf.delegateMin(),
                serf.delegateMax(),
                protocol);
    }
}
