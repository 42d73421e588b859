package dev.hearsay.agent.config;

/** What a setting's row says to this package alone, for tests of other packages. */
public final class SettingFacts {
    private SettingFacts() {}

    /** Whether it changes in a running agent that reads its configuration again. */
    public static boolean reloaded(Setting setting) {
        return setting.row().reloaded;
    }
}
