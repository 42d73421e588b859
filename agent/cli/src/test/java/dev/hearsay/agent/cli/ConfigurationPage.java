package dev.hearsay.agent.cli;

import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.config.SettingFacts;
import dev.hearsay.core.Config;
import dev.hearsay.core.ConfigBuilder;
import dev.hearsay.core.HeartbeatConfig;
import dev.hearsay.core.state.StateConfig;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the table of the agent's settings in docs/reference/configuration.md, and holds the other tables against the code. */
final class ConfigurationPage {
    private static final String SETTINGS = "\n## Settings of the agent\n";
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern RANGE = Pattern.compile("([0-9,]+) to ([0-9,]+)");

    /** A flag in a text about flags, perhaps with a value. */
    private static final Pattern FLAG = Pattern.compile("(?<![A-Za-z0-9])-[a-z][a-z0-9-]+(=[a-z]+)?");

    /** A key in a text about keys: one of two words, or one with a value. */
    private static final Pattern KEY = Pattern.compile("(?<![`\\w])([a-z]+(_[a-z]+)+|[a-z]+=[a-z]+)(?![`\\w])");

    private final String page;
    private final Map<String, List<String>> protocol;
    private final Map<String, List<String>> state;
    private final List<String> problems = new ArrayList<>();

    private ConfigurationPage(String page) {
        this.page = page;
        protocol = table(page, "The protocol");
        state = table(page, "Shared state");
    }

    /** What is missing on the page, should not be there, or is not as the page says; one line each. */
    static List<String> problems(String page) {
        ConfigurationPage checked = new ConfigurationPage(page);
        try {
            checked.checkSettings();
            checked.checkProtocol();
            checked.checkState();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
        return checked.problems;
    }

    /** The page with the table of the agent's settings made anew, a row for each {@link Setting} that is for people. */
    static String written(String page) {
        int heading = page.indexOf(SETTINGS);
        int start = page.indexOf("\n|", heading) + 1;
        if (heading < 0 || start == 0) {
            throw new IllegalArgumentException("no table behind '" + SETTINGS.strip() + "'");
        }
        int end = start;
        while (page.startsWith("|", end)) {
            end = page.indexOf('\n', end) + 1;
        }
        return page.substring(0, start) + settings() + page.substring(end);
    }

    private static String settings() {
        StringBuilder table = new StringBuilder("| key | flag | default | meaning |\n|---|---|---|---|\n");
        for (Setting setting : Setting.values()) {
            if (!setting.flagText().isEmpty() || !setting.keyText().isEmpty()) {
                List<String> cells = List.of(
                        setting.key().isEmpty() ? "" : "`" + setting.key() + "`",
                        setting.flags().stream().map(flag -> "`" + flag + "`").collect(Collectors.joining(", ")),
                        initial(setting),
                        meaning(setting));
                table.append(("| " + String.join(" | ", cells) + " |").replace("  ", " "))
                        .append('\n');
            }
        }
        return table.toString();
    }

    /** The default. Where there is none, a list and an object show their form. */
    private static String initial(Setting setting) {
        return switch (setting.kind()) {
            case LIST -> setting.key().isEmpty() ? "" : "`[]`";
            case PAIRS -> "`{}`";
            default -> setting.initial().isEmpty() ? "" : "`" + setting.initial() + "`";
        };
    }

    /** What people are told of the key; of a flag without one, what they are told of that. */
    private static String meaning(Setting setting) {
        String text = setting.keyText();
        if (text.isEmpty()) {
            text = setting.flagText();
            if (!setting.key().isEmpty()) {
                text = FLAG.matcher(text.replace(" May be repeated.", ""))
                        .replaceAll(flag -> "`" + key(flag.group()) + "`");
            }
        }
        text = KEY.matcher(text).replaceAll("`$1`").replace("|", "\\|");
        if (setting.param().matches("[a-z-]+(\\|[a-z-]+)+")) {
            text += " One of `" + setting.param().replace("|", "`, `") + "`.";
        }
        return text + (SettingFacts.reloaded(setting) ? " *Reloaded.*" : "");
    }

    private static String key(String flagAndValue) {
        String[] parts = flagAndValue.split("=", 2);
        for (Setting setting : Setting.values()) {
            if (setting.flag().equals(parts[0]) && !setting.key().isEmpty()) {
                return setting.key() + flagAndValue.substring(parts[0].length());
            }
        }
        return flagAndValue;
    }

    /** The rows of the first table behind a heading, by each name in their first cell. */
    private static Map<String, List<String>> table(String page, String heading) {
        int start = page.indexOf("\n## " + heading + "\n");
        if (start < 0) {
            throw new IllegalArgumentException("no heading '" + heading + "'");
        }
        Map<String, List<String>> rows = new LinkedHashMap<>();
        boolean inside = false;
        for (String line : page.substring(start + 1).lines().toList()) {
            if (line.startsWith("| `")) {
                inside = true;
                List<String> cells = new ArrayList<>();
                for (String cell : line.substring(1, line.lastIndexOf('|')).split("\\|", -1)) {
                    cells.add(cell.trim());
                }
                Matcher names = CODE.matcher(cells.get(0));
                while (names.find()) {
                    rows.put(names.group(1), cells);
                }
            } else if (inside) {
                break;
            }
        }
        return rows;
    }

    private void sameNames(Set<String> code, Map<String, List<String>> page) {
        for (String name : new TreeSet<>(code)) {
            if (!page.containsKey(name)) {
                problems.add(name + " is not on the page");
            }
        }
        for (String name : page.keySet()) {
            if (!code.contains(name)) {
                problems.add(name + " does not exist");
            }
        }
    }

    private void same(String name, String what, String code, String page) {
        if (!code.equals(page)) {
            problems.add(name + ": " + what + " is " + code + ", not " + page);
        }
    }

    private void checkSettings() {
        Set<String> written = new LinkedHashSet<>(written(page).lines().toList());
        Set<String> there = new LinkedHashSet<>(page.lines().toList());
        written.stream().filter(row -> !there.contains(row)).forEach(row -> problems.add("missing: " + row));
        there.stream().filter(row -> !written.contains(row)).forEach(row -> problems.add("not in the code: " + row));
        if (problems.isEmpty() && !written(page).equals(page)) {
            problems.add("the settings of the agent stand in another order, or twice");
        }
    }

    private void checkProtocol() throws ReflectiveOperationException {
        Map<String, Method> setters = setters(ConfigBuilder.class);
        sameNames(setters.keySet(), protocol);
        for (Map.Entry<String, Method> setter : setters.entrySet()) {
            String name = setter.getKey();
            List<String> row = protocol.get(name);
            if (row != null) {
                same(name, "the default", defaults(name, setter.getValue()), unquoted(row.get(2)));
                checkRange(name, setter.getValue(), row.get(3));
            }
        }
    }

    /** What the preset for a LAN has, and the others where they differ: {@code 1s, wan 5s}. */
    private static String defaults(String name, Method setter) throws ReflectiveOperationException {
        boolean time = setter.getParameterTypes()[0] == Duration.class;
        String lan = value(Config.lan(), name);
        StringBuilder all = new StringBuilder(time ? text(Long.parseLong(lan)) : lan);
        for (Map.Entry<String, Config> other :
                List.of(Map.entry("wan", Config.wan()), Map.entry("local", Config.local()))) {
            String value = value(other.getValue(), name);
            if (!value.equals(lan)) {
                all.append(", ").append(other.getKey()).append(' ').append(time ? text(Long.parseLong(value)) : value);
            }
        }
        return all.toString();
    }

    private static String value(Config config, String name) throws ReflectiveOperationException {
        for (Method accessor : Config.class.getMethods()) {
            if (accessor.getName().equals(name) || accessor.getName().equals(name + "Nanos")) {
                Object value = accessor.invoke(config);
                return value instanceof HeartbeatConfig heartbeats
                        ? heartbeats.detector().name().toLowerCase(Locale.ROOT)
                        : String.valueOf(value);
            }
        }
        throw new IllegalStateException("Config has no accessor for " + name);
    }

    private void checkRange(String name, Method setter, String range) throws ReflectiveOperationException {
        Matcher numbers = RANGE.matcher(range);
        Class<?> type = setter.getParameterTypes()[0];
        if (type == Duration.class) {
            accepts(name, setter, Duration.ZERO, "0", range.equals("0 or more"));
            accepts(name, setter, Duration.ofNanos(1), "1 ns", range.equals("0 or more") || range.equals("above 0"));
        } else if (type == int.class && numbers.matches()) {
            int least = number(numbers.group(1));
            int most = number(numbers.group(2));
            accepts(name, setter, least, String.valueOf(least), true);
            accepts(name, setter, most, String.valueOf(most), true);
            accepts(name, setter, least - 1, String.valueOf(least - 1), false);
            accepts(name, setter, most + 1, String.valueOf(most + 1), false);
        } else if (type == int.class) {
            problems.add(name + ": its range is not on the page");
        }
    }

    private void accepts(String name, Method setter, Object value, String text, boolean expected)
            throws ReflectiveOperationException {
        boolean accepted = true;
        try {
            setter.invoke(Config.lan().toBuilder(), value);
        } catch (InvocationTargetException e) {
            accepted = false;
        }
        if (accepted != expected) {
            problems.add(name + ": " + text + " is " + (expected ? "" : "not ") + "in the range on the page, and "
                    + (accepted ? "accepted" : "refused"));
        }
    }

    private void checkState() throws ReflectiveOperationException {
        Map<String, String> defaults = new LinkedHashMap<>();
        for (RecordComponent setting : StateConfig.class.getRecordComponents()) {
            defaults.put(setting.getName(), String.valueOf(setting.getAccessor().invoke(StateConfig.DEFAULTS)));
        }
        sameNames(defaults.keySet(), state);
        defaults.forEach((name, value) -> {
            List<String> row = state.get(name);
            if (row != null) {
                String said = unquoted(row.get(1));
                same(name, "the default", value, name.endsWith("Nanos") ? String.valueOf(nanos(said)) : said);
            }
        });
    }

    /** The public methods of a builder that return it. */
    private static Map<String, Method> setters(Class<?> builder) {
        Map<String, Method> setters = new LinkedHashMap<>();
        for (Method method : builder.getDeclaredMethods()) {
            if (Modifier.isPublic(method.getModifiers()) && method.getReturnType() == builder) {
                setters.put(method.getName(), method);
            }
        }
        return setters;
    }

    private static String unquoted(String cell) {
        return cell.replace("`", "");
    }

    private static int number(String text) {
        return Integer.parseInt(text.replace(",", ""));
    }

    private static long nanos(String text) {
        try {
            return FlagValues.duration("a default", text).toNanos();
        } catch (UsageException e) {
            return -1;
        }
    }

    /** In the longest unit that needs no fraction. */
    private static String text(long nanos) {
        long millis = nanos / 1_000_000;
        if (millis % 1000 != 0) {
            return millis + "ms";
        }
        long seconds = millis / 1000;
        return seconds == 0 || seconds % 60 != 0
                ? seconds + "s"
                : seconds % 3600 != 0 ? seconds / 60 + "m" : seconds / 3600 + "h";
    }
}
