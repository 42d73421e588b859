package dev.hearsay.agent;

import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.config.Sizes;
import dev.hearsay.agent.handler.EventHandlers;
import dev.hearsay.agent.handler.HandlerSpec;
import dev.hearsay.agent.log.AgentLog;
import dev.hearsay.agent.log.LogLevel;
import dev.hearsay.api.service.Registration;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.wire.Keyring;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads the configuration of a running agent. {@link Setting} marks the values that can change, and all others keep theirs until
 * the next start. If any file has a mistake, nothing changes.
 */
record Reloading(ConfigSource source, AgentCluster cluster, EventHandlers handlers, CurrentSettings current) {
    private static final Logger LOG = LoggerFactory.getLogger(Reloading.class);

    /** Reloads, logs the changes, and returns the mistakes and refusals. */
    synchronized List<String> run() {
        List<String> mistakes = reload();
        if (mistakes.isEmpty()) {
            cluster.conditionList().clear(ConditionKind.RELOAD_FAILED);
        } else {
            // A mistake may quote a file, and conditions are shown to every member.
            cluster.conditionList()
                    .raiseQuietly(
                            ConditionKind.RELOAD_FAILED,
                            "the last reload failed, and a restart may fail too",
                            "correct the mistakes that the agent's log and 'hearsay validate' name, and reload again");
        }
        return mistakes;
    }

    private List<String> reload() {
        LOG.info("Reloading configuration...");
        AgentSettings read;
        try {
            read = source.read();
            // The files may raise a limit that only a restart changes.
            Sizes.check(current.get().reloaded(read));
        } catch (ConfigException e) {
            LOG.error("Failed to reload configs: {}. Everything stays as it was", String.join("; ", e.mistakes()));
            return e.mistakes();
        }
        read.warnings().stream()
                .filter(warning -> !current.get().warnings().contains(warning))
                .forEach(LOG::warn);
        AgentSettings before = current.get();
        current.reload(read);
        AgentSettings now = current.get();
        List<String> changes = new ArrayList<>();
        reportIgnored(now, read);
        LogLevel level = now.value(Setting.LOG_LEVEL, LogLevel.class);
        if (before.value(Setting.LOG_LEVEL, LogLevel.class) != level) {
            AgentLog.level(level);
            changes.add("log level " + before.value(Setting.LOG_LEVEL, LogLevel.class) + " to " + level);
        }
        if (!before.text(Setting.HTTP_TOKEN).equals(now.text(Setting.HTTP_TOKEN))) {
            changes.add("the token for HTTP");
        }
        if (!before.text(Setting.RPC_AUTH).equals(now.text(Setting.RPC_AUTH))) {
            changes.add("rpc_auth");
        }
        if (!before.dnsOptions().equals(now.dnsOptions())) {
            changes.add("the choice of instances in DNS");
        }
        List<HandlerSpec> scripts = now.list(Setting.EVENT_HANDLER);
        if (!scripts.equals(handlers.specs())) {
            changes.add("event handlers, now " + scripts.size());
        }
        handlers.update(scripts, now.time(Setting.HANDLER_TIMEOUT));
        if (!cluster.self().tags().equals(now.tags())) {
            changeTags(now.tags());
            changes.add("tags, now " + now.tags());
        }
        List<String> refusals = new ArrayList<>();
        if (before.has(Setting.SERVICES) || now.has(Setting.SERVICES)) {
            List<Registration> offered = cluster.services().registrations();
            for (String refusal : cluster.services().reload(now.services())) {
                LOG.error("Failed to reload {}", refusal);
                refusals.add(refusal);
            }
            if (!before.services().equals(now.services())
                    || !offered.equals(cluster.services().registrations())) {
                changes.add("services and checks");
            }
        }
        LOG.info("Reloaded: {}", changes.isEmpty() ? "nothing has changed" : String.join("; ", changes));
        return refusals;
    }

    private void changeTags(Map<String, String> tags) {
        var _ = cluster.tags(tags).whenComplete((ok, error) -> {
            if (error != null) {
                LOG.error("Failed to update tags: {}", error.getMessage());
            }
        });
    }

    private void reportIgnored(AgentSettings running, AgentSettings read) {
        List<String> keys = new ArrayList<>(running.needingRestart(read));
        Keyring configured = read.wire().keyring();
        Keyring used = cluster.wire().keyring();
        boolean inUse = configured != null
                && used != null
                && used.keys().containsAll(configured.keys())
                && used.primary().equals(configured.primary());
        if (!inUse && !Objects.equals(configured, running.wire().keyring())) {
            keys.add((read.has(Setting.KEYRING_FILE) ? Setting.KEYRING_FILE : Setting.ENCRYPT).key());
        }
        if (keys.isEmpty()) {
            cluster.conditionList().clear(ConditionKind.RESTART_NEEDED);
        } else {
            cluster.conditionList()
                    .raiseAnew(
                            ConditionKind.RESTART_NEEDED,
                            "a reload does not change " + String.join(", ", keys),
                            "restart the agent");
        }
    }
}
