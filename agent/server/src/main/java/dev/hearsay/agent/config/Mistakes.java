package dev.hearsay.agent.config;

import dev.hearsay.agent.PlainText;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All that is wrong with a configuration, in the order found: who corrects it sees everything at once. */
final class Mistakes {
    private final List<ConfigException> found = new ArrayList<>();
    private final Set<Setting> settings = EnumSet.noneOf(Setting.class);

    /** What is not wrong enough to stop an agent, a line each. */
    final List<String> warnings = new ArrayList<>();

    /** Something that must hold of the settings as a whole. */
    @FunctionalInterface
    interface Check {
        void run() throws ConfigException;
    }

    /** One that concerns no setting alone. What two checks say counts once. */
    void add(ConfigException mistake) {
        if (found.stream().noneMatch(each -> String.valueOf(each.getMessage()).equals(mistake.getMessage()))) {
            found.add(mistake);
        }
    }

    /** One of a setting. */
    void add(Setting setting, ConfigException mistake) {
        settings.add(setting);
        add(mistake);
    }

    void warn(@Nullable String line) {
        warnings.add("Warning: " + PlainText.line(String.valueOf(line)));
    }

    /** Runs a check, unless one of the settings that it looks at is wrong by itself: what it says then would mislead. */
    void check(Check check, Setting... about) {
        if (List.of(about).stream().noneMatch(settings::contains)) {
            try {
                check.run();
            } catch (ConfigException e) {
                add(e);
            }
        }
    }

    /** Ends here if there is any. */
    void refuse() throws ConfigException {
        if (!found.isEmpty()) {
            ConfigException first = found.get(0);
            found.subList(1, found.size()).forEach(first::addSuppressed);
            throw first;
        }
    }
}
