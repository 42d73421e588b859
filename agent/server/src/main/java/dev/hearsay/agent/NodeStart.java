package dev.hearsay.agent;

import dev.hearsay.Hearsay;
import dev.hearsay.HearsayException;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.service.ScriptChecks;
import dev.hearsay.agent.state.KeyringFile;
import dev.hearsay.core.Versions;
import dev.hearsay.node.NodeCluster;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Starts an agent's node from its settings. */
final class NodeStart {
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
                .bind(bind.host(), bind.port())
                .tags(settings.tags())
                .voters(settings.<String>list(Setting.VOTERS).toArray(new String[0]))
                .config(settings.config())
                .serf(settings.serf())
                .wire(settings.wire())
                .versions(versions(settings.number(Setting.PROTOCOL)))
                .validateNames(settings.on(Setting.VALIDATE_NODE_NAMES))
                .scriptChecks(settings.scriptChecks() != ScriptChecks.OFF)
                .state(settings.state());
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
            builder.stateStore(settings.file(Setting.STATE_FILE));
        }
        if (settings.has(Setting.KEYRING_FILE)) {
            builder.keyringStore(new KeyringFile(settings.file(Setting.KEYRING_FILE)));
        }
        if (settings.has(Setting.SNAPSHOT)) {
            builder.snapshotFile(settings.file(Setting.SNAPSHOT), settings.on(Setting.REJOIN));
        }
        return new AgentCluster((NodeCluster<?>) builder.start(), settings);
    }

    private static void makeDirectory(Path directory) {
        try {
            // createDirectories refuses a link to a directory on Java 17.
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(directory);
            }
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
