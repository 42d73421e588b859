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

/** A row of {@link Setting} being written: begun by one of the kinds of values, and then one call for each thing to say. */
final class SettingRow {
    final String key;
    final Kind kind;
    final String initial;
    final List<String> flags = new ArrayList<>();
    String param = "";
    String flagText = "";
    String keyText = "";
    String example = "";
    /** What Serf calls it in its warning, if shorter times are raised to a second; else empty. */
    String raisedName = "";
    /** Whether zero is a value like others. Where Serf has the setting, zero in a file says nothing. */
    boolean zeroCounts;
    /** Whether an error must not repeat the value. */
    boolean secret;
    /** Whether it changes in a running agent that reads its configuration again. */
    boolean reloaded;

    private Reader reader;

    /** Makes a value of what was written, or says which rule that breaks; null for none. */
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

    /** One of a few words, in either case; help shows them as they stand here, {@code lan|wan}. */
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

    /** A {@link HostPort}, whose host is not looked up. */
    static SettingRow address(String key, String initial, int defaultPort) {
        return text(key, initial).as(text -> HostPort.parse(text, defaultPort));
    }

    /** A file; that it exists is not checked. */
    static SettingRow file(String key) {
        return text(key, "").as(text -> {
            try {
                return Path.of(text);
            } catch (InvalidPathException e) {
                throw new IllegalArgumentException("is no name of a file: " + e.getReason(), e);
            }
        });
    }

    static SettingRow number(String key, String initial, long least, long most) {
        return new SettingRow(key, Kind.NUMBER, initial, RawValue::text)
                .as(text -> ValueParser.number(text, least, most));
    }

    /** A time above zero, unless {@link #zeroCounts()}. */
    static SettingRow time(String key, String initial) {
        SettingRow row = new SettingRow(key, Kind.TIME, initial, RawValue::text);
        return row.as(text -> row.zeroCounts && Durations.isZero(text) ? Duration.ZERO : Durations.parse(text));
    }

    static SettingRow onOff(String key, boolean initial) {
        return new SettingRow(key, Kind.SWITCH, String.valueOf(initial), RawValue::on);
    }

    /** A list; what the reader makes of one value goes behind what others gave. */
    static SettingRow list(String key, Reader reader) {
        return new SettingRow(key, Kind.LIST, "", reader);
    }

    static SettingRow pairs(String key) {
        return new SettingRow(key, Kind.PAIRS, "", RawValue::named);
    }

    /** Services or checks. All such rows together make one value, that of {@link Setting#SERVICES}. */
    static SettingRow definitions(String key) {
        return new SettingRow(key, Kind.DEFINITIONS, "", value -> null).reloaded();
    }

    /** Makes something else of the text; the message of an {@link IllegalArgumentException} is the rule that it breaks. */
    SettingRow as(Function<String, ?> parser) {
        reader = value -> value.parse(value.text(), parser);
        return this;
    }

    /** A time must not make that throw, either. */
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

    /** A time must be so, too. */
    SettingRow rule(Predicate<Duration> holds, String rule) {
        return rule(time -> {
            if (!holds.test(time)) {
                throw new IllegalArgumentException(rule);
            }
            return time;
        });
    }

    /** Says the rule in other words. */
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

    /** {@code off} stands for none. */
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

    SettingRow secret() {
        secret = true;
        return this;
    }

    SettingRow reloaded() {
        reloaded = true;
        return this;
    }

    /** The flag of a switch or a choice, and what it does; without a text it is not for people. */
    SettingRow flag(String name, String text) {
        flags.add(0, name);
        flagText = text;
        return this;
    }

    /** The flag, what help calls its value, and what it does. */
    SettingRow flag(String name, String value, String text) {
        param = value;
        return flag(name, text);
    }

    /** Another name of the flag. */
    SettingRow alias(String name) {
        flags.add(name);
        return this;
    }

    /** What it does in a file, where there is no flag or more to say. */
    SettingRow key(String text) {
        keyText = text;
        return this;
    }

    /** A value to begin with, in YAML, where there is no default. A secret has none: somebody would use it. */
    SettingRow example(String value) {
        example = value;
        return this;
    }

    @Nullable Object read(RawValue value) throws ConfigException {
        return reader.read(value);
    }
}
