package dev.hearsay.agent;

import dev.hearsay.agent.config.AgentSettings;

/** The settings in force: those from the start, with the changes of each reload. Thread-safe. */
final class CurrentSettings {
    private volatile AgentSettings settings;

    CurrentSettings(AgentSettings settings) {
        this.settings = settings;
    }

    AgentSettings get() {
        return settings;
    }

    /** Adopts the values that can change while the agent runs. */
    void reload(AgentSettings read) {
        settings = settings.reloaded(read);
    }
}
