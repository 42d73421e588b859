package dev.hearsay.agent;

import dev.hearsay.agent.config.AgentSettings;

/** The settings in force: those of the start, as far as a reload has not changed them. Thread-safe. */
final class CurrentSettings {
    private volatile AgentSettings settings;

    CurrentSettings(AgentSettings settings) {
        this.settings = settings;
    }

    AgentSettings get() {
        return settings;
    }

    /** Takes over what a running agent can change. */
    void reload(AgentSettings read) {
        settings = settings.reloaded(read);
    }
}
