package dev.hearsay.agent.config;

import dev.hearsay.agent.PlainText;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects a configuration's mistakes in the order found, so that the operator sees all of them at once. */
final class Mistakes {
    private final List<ConfigException> found = new ArrayList<>();
    private final Set<Setting> settings = EnumSet.noneOf(Setting.class);

    /** Problems that do not stop an agent, one line each. */
    final List<String> warnings = new ArrayList<>();

    /** A rule about several settings. */
    @FunctionalInterface
    interface Check {
        void run() throws ConfigException;
    }

    /** Adds a mistake that belongs to no single setting. A duplicate counts once. */
    void add(ConfigException mistake) {
        if (found.stream().noneMatch(each -> String.valueOf(each.getMessage()).equals(mistake.getMessage()))) {
            found.add(mistake);
        }
    }

    /** Adds a mistake in one setting. */
    void add(Setting setting, ConfigException mistake) {
        settings.add(setting);
        add(mistake);
    }

    void warn(@Nullable String line) {
        warnings.add("Warning: " + PlainText.line(String.valueOf(line)));
    }

    /** Runs a check, unless one of its settings already has a mistake, which would make its message misleading. */
    void check(Check check, Setting... about) {
        if (List.of(about).stream().noneMatch(settings::contains)) {
            try {
                check.run();
            } catch (ConfigException e) {
                add(e);
            }
        }
    }

    /** Throws if there is any mistake. */
    void refuse() throws ConfigException {
        if (!found.isEmpty()) {
            ConfigException first = found.get(0);
            found.subList(1, found.size()).forEach(first::addSuppressed);
            throw first;
        }
    }
}
