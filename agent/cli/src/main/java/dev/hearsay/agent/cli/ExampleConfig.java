package dev.hearsay.agent.cli;

import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.output.Columns;
import dev.hearsay.agent.config.Setting;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An example configuration file: every setting that a file may have, with its description and its default as a comment.
 */
final class ExampleConfig {
    private static final int WIDTH = 100;

    /** Matches a flag in a description. */
    private static final Pattern FLAG = Pattern.compile("(?<![A-Za-z0-9])-[a-z][a-z0-9-]+");

    /** Matches a short list of allowed values. */
    private static final Pattern FEW = Pattern.compile("[a-z-]+(\\|[a-z-]+)+");

    private final Map<String, String> inForce;

    /**
     * Creates the file.
     *
     * @param inForce the settings to switch on, by key; all others are commented out
     */
    ExampleConfig(Map<String, String> inForce) throws UsageException {
        Map<String, String> unknown = new LinkedHashMap<>(inForce);
        settings().forEach(setting -> unknown.remove(setting.key()));
        if (!unknown.isEmpty()) {
            throw new UsageException("there is no setting " + String.join(", ", unknown.keySet()));
        }
        this.inForce = inForce;
    }

    /** Returns all settings that a file may have. */
    static Stream<Setting> settings() {
        return Stream.of(Setting.values()).filter(setting -> !setting.key().isEmpty());
    }

    /** Returns the file, in YAML. */
    String text() {
        StringBuilder file = new StringBuilder("""
            # The configuration of a Hearsay agent. Each setting stands here with its default, or with an example
            # where it has none: take the # in front of the line away, and change what it says.
            #
            # To check the file, and to see what is in force and why:
            #   hearsay validate -print-config FILE
            """);
        String group = "";
        for (Setting setting : settings().toList()) {
            int dot = setting.key().indexOf('.');
            String above = setting.key().substring(0, Math.max(dot, 0));
            if (!above.equals(group) && !above.isEmpty()) {
                file.append("\n#").append(above).append(":\n");
            } else if (dot < 0) {
                file.append('\n');
            }
            group = above;
            file.append(entry(setting, dot < 0 ? "" : "#  ", setting.key().substring(dot + 1)));
        }
        return file.toString();
    }

    /** Describes a setting for the file: with its own text if it has one, and otherwise with that of its flag. */
    static String text(Setting setting) {
        if (!setting.keyText().isEmpty()) {
            return setting.keyText();
        }
        String text = setting.flagText().replace(" May be repeated.", "");
        String values = FEW.matcher(setting.param()).matches()
                ? " One of " + setting.param().replace("|", ", ") + "."
                : "";
        return FLAG.matcher(text).replaceAll(flag -> key(flag.group())) + values;
    }

    private static String key(String flag) {
        return settings()
                .filter(setting -> setting.flag().equals(flag))
                .map(Setting::key)
                .findFirst()
                .orElse(flag);
    }

    private String entry(Setting setting, String indent, String key) {
        String value = inForce.get(setting.key());
        boolean hasExample = setting.initial().isEmpty() && !setting.example().isEmpty();
        String text = text(setting)
                + (value != null && !setting.initial().isEmpty() ? " Default: " + setting.initial() + "." : "")
                + (value == null && hasExample ? " For example:" : "");
        String shown = value != null ? value : hasExample ? setting.example() : setting.initial();
        String line = (value == null && indent.isEmpty() ? "#" : "") + indent + key + (": " + shown).stripTrailing();
        return wrapped(text, indent + "# ") + line + "\n";
    }

    private static String wrapped(String text, String margin) {
        return Columns.wrap(text, WIDTH - margin.length()).stream()
                .map(line -> margin + line + "\n")
                .collect(Collectors.joining());
    }
}
