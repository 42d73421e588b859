package dev.hearsay.agent.config;

import dev.hearsay.agent.ValueParser;
import dev.hearsay.node.text.Durations;
import dev.hearsay.node.text.HostPort;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds a row of {@link Setting}. A factory method chooses the kind of value, and further calls add rules and help texts. */
final class SettingRow {
    final String key;
    final Kind kind;
    final String initial;
    final List<String> flags = new ArrayList<>();
    String param = "";
    String flagText = "";
    String keyText = "";
    String example = "";
    /** The setting's name in Serf's warning, if shorter times are raised to a second; otherwise empty. */
    String raisedName = "";
    /** Whether zero is an ordinary value. For Serf's settings, zero in a file counts as absent. */
    boolean zeroCounts;
    /** Whether a file may give the text as a number. */
    boolean takesNumber;
    /** Whether an error must not repeat the value. */
    boolean secret;
    /** Whether the agent is less safe without it. An empty value, as from an unset variable, is then a mistake. */
    boolean protects;
    /** Whether a reload applies it to a running agent. */
    boolean reloaded;

    private Reader reader;

    /** Parses a raw value, or throws with the rule that it breaks. Returns null for no value. */
    @FunctionalInterface
    interface Reader {
        @Nullable Object read(RawValue value) throws ConfigException;
    }

    private SettingRow(String key, Kind kind, String initial, Reader reader) {
        this.key = key;
        this.kind = kind;
        this.initial = initial;
        this.reader = reader;
    }

    static SettingRow text(String key, String initial) {
        return new SettingRow(key, Kind.TEXT, initial, RawValue::text);
    }

    /** Begins a choice of words in any letter case. Help shows them as given here: {@code lan|wan}. */
    static SettingRow choice(String key, String initial, String words) {
        List<String> all = List.of(words.split("\\|"));
        String last = all.get(all.size() - 1);
        String rule = "must be " + String.join(", ", all.subList(0, all.size() - 1)) + " or " + last;
        SettingRow row = text(key, initial).as(text -> {
            if (!all.contains(text.toLowerCase(Locale.ROOT))) {
                throw new IllegalArgumentException(rule);
            }
            return text;
        });
        row.param = words;
        return row;
    }

    /** Begins a {@link HostPort}, whose host is not looked up. */
    static SettingRow address(String key, String initial, int defaultPort) {
        return text(key, initial).as(text -> HostPort.parse(text, defaultPort));
    }

    /** Begins a path. The file need not exist. */
    static SettingRow file(String key) {
        return text(key, "").as(text -> {
            try {
                return Path.of(text);
            } catch (InvalidPathException e) {
                throw new IllegalArgumentException("is not a valid file name: " + e.getReason(), e);
            }
        });
    }

    static SettingRow number(String key, String initial, long least, long most) {
        return new SettingRow(key, Kind.NUMBER, initial, RawValue::text)
                .as(text -> ValueParser.number(text, least, most));
    }

    /** Begins a duration above zero, unless {@link #zeroCounts()}. */
    static SettingRow time(String key, String initial) {
        SettingRow row = new SettingRow(key, Kind.TIME, initial, RawValue::text);
        return row.as(text -> row.zeroCounts && Durations.isZero(text) ? Duration.ZERO : Durations.parse(text));
    }

    static SettingRow onOff(String key, boolean initial) {
        return new SettingRow(key, Kind.SWITCH, String.valueOf(initial), RawValue::on);
    }

    /** Begins a list. Each source's values are appended to the earlier ones. */
    static SettingRow list(String key, Reader reader) {
        return new SettingRow(key, Kind.LIST, "", reader);
    }

    static SettingRow pairs(String key) {
        return new SettingRow(key, Kind.PAIRS, "", RawValue::named);
    }

    /** Begins services or checks. All such rows add to one value, that of {@link Setting#SERVICES}. */
    static SettingRow definitions(String key) {
        return new SettingRow(key, Kind.DEFINITIONS, "", value -> null).reloaded();
    }

    /** Parses the text further. The message of an {@link IllegalArgumentException} is the rule that it breaks. */
    SettingRow as(Function<String, ? extends @Nullable Object> parser) {
        reader = value -> value.parse(value.text(), parser);
        return this;
    }

    /** Adds a rule for a duration, which throws if it is broken. */
    SettingRow rule(Function<Duration, ?> rule) {
        Reader parsed = reader;
        reader = value -> {
            Object read = parsed.read(value);
            if (read instanceof Duration time) {
                value.parse(value.text(), text -> rule.apply(time));
            }
            return read;
        };
        return this;
    }

    /** Adds a condition for a duration. */
    SettingRow rule(Predicate<Duration> holds, String rule) {
        return rule(time -> {
            if (!holds.test(time)) {
                throw new IllegalArgumentException(rule);
            }
            return time;
        });
    }

    /** Replaces the wording of the rule. */
    SettingRow inWords(String rule) {
        Reader parsed = reader;
        reader = value -> {
            try {
                return parsed.read(value);
            } catch (ConfigException e) {
                throw value.invalid(rule);
            }
        };
        return this;
    }

    /** Accepts {@code off} for no value. */
    SettingRow orOff() {
        Reader parsed = reader;
        reader = value -> value.text().equalsIgnoreCase("off") ? null : parsed.read(value);
        return this;
    }

    SettingRow raisedToOneSecond(String nameInSerf) {
        raisedName = nameInSerf;
        return this;
    }

    SettingRow zeroCounts() {
        zeroCounts = true;
        return this;
    }

    /** Lets a file give this text as a number without quotes. */
    SettingRow orNumber() {
        takesNumber = true;
        return this;
    }

    SettingRow secret() {
        secret = true;
        return protects();
    }

    SettingRow protects() {
        protects = true;
        return this;
    }

    SettingRow reloaded() {
        reloaded = true;
        return this;
    }

    /** Sets the flag and help text of a switch or a choice. An empty text hides the flag. */
    SettingRow flag(String name, String text) {
        flags.add(0, name);
        flagText = text;
        return this;
    }

    /** Sets the flag, the placeholder for its value, and its help text. */
    SettingRow flag(String name, String value, String text) {
        param = value;
        return flag(name, text);
    }

    /** Adds another name for the flag. */
    SettingRow alias(String name) {
        flags.add(name);
        return this;
    }

    /** Sets the key's help text, if there is no flag or there is more to say. */
    SettingRow key(String text) {
        keyText = text;
        return this;
    }

    /** Sets an example in YAML, for a setting without a default. A secret has none, because somebody would use it. */
    SettingRow example(String value) {
        example = value;
        return this;
    }

    @Nullable Object read(RawValue value) throws ConfigException {
        return reader.read(value);
    }
}
