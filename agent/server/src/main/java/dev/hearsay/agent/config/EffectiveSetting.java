package dev.hearsay.agent.config;

import dev.hearsay.node.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A setting with the value that an agent uses, and its origin.
 *
 * @param name its key, followed by the tag's name for a tag; its flag if it has no key
 * @param value as a user would write it; hidden for a secret, and for the arguments of a command
 * @param from the file and line, the flag, or {@code default}
 */
public record EffectiveSetting(String name, String value, String from) {
    private static final String HIDDEN = "(hidden)";

    /** A first word that is only a path. An assignment such as {@code TOKEN=x}, or anything in quotes, is not shown. */
    private static final Pattern PROGRAM = Pattern.compile("[\\p{L}\\d_./~+-]++(?=\\s|$)");

    /**
     * Lists the settings that have a value, in the order of {@link Setting}, with one row for each element of a list.
     *
     * @param sources has the values of files and flags, in order
     */
    static List<EffectiveSetting> list(AgentSettings settings, SettingsBuilder sources) {
        Listing listing = new Listing(settings, sources, new ArrayList<>());
        listing.addAll();
        return listing.lines;
    }

    private record Listing(AgentSettings settings, SettingsBuilder sources, List<EffectiveSetting> lines) {
        void addAll() {
            for (Setting setting : Setting.values()) {
                if (setting == Setting.TAGS) {
                    settings.tags().forEach((name, value) -> add("tags." + name, value, tagFrom(name)));
                } else if (setting.kind() == Kind.LIST || setting.kind() == Kind.DEFINITIONS) {
                    sources.written(setting)
                            .forEach(given ->
                                    given.texts().forEach(text -> add(name(setting), shown(setting, text), given)));
                } else if (setting != Setting.ROLE) {
                    addOne(setting);
                }
            }
        }

        private static String shown(Setting setting, String text) {
            boolean command =
                    setting == Setting.EVENT_HANDLER || (setting == Setting.RETRY_JOIN && SeedCommand.matches(text));
            if (!command) {
                return text;
            }
            int start = text.indexOf('=') + 1;
            String line = text.substring(start).strip();
            Matcher program = PROGRAM.matcher(line);
            String rest = !program.lookingAt()
                    ? HIDDEN
                    : program.end() == line.length() ? line : program.group() + " " + HIDDEN;
            return text.substring(0, start) + rest;
        }

        private void addOne(Setting setting) {
            RawValue given = sources.last(setting);
            String settled = settled(setting);
            String value = settled != null ? settled : given != null ? given.text() : setting.initial();
            if (given != null || !(value.isEmpty() || setting.key().isEmpty())) {
                add(name(setting), setting.row().secret ? HIDDEN : value, sources.last(decisive(setting)));
            }
        }

        private void add(String name, String value, @Nullable RawValue given) {
            String from = given == null ? "default" : given.byFlag() ? given.name() : given.where();
            lines.add(new EffectiveSetting(name, value, from));
        }

        private static String name(Setting setting) {
            return setting.key().isEmpty() ? setting.flag() : setting.key();
        }

        /** Returns the derived value of a setting that can differ from what was written; null for other settings. */
        private @Nullable String settled(Setting setting) {
            return switch (setting) {
                case BIND -> settings.address(setting).toString();
                case RETRY_INTERVAL, BROADCAST_TIMEOUT -> Durations.text(settings.time(setting));
                case RECONNECT_INTERVAL -> time(settings.config().reconnectIntervalNanos());
                case RECONNECT_TIMEOUT -> time(settings.config().reapFailedAfterNanos());
                case TOMBSTONE_TIMEOUT -> time(settings.config().reapLeftAfterNanos());
                case CONSUL_ADDR, DNS_ADDR ->
                    settings.has(setting) ? settings.address(setting).toString() : null;
                case SNAPSHOT, STATE_FILE, ROTATED_KEYS_FILE, SERVICES_FILE ->
                    settings.has(setting) ? settings.file(setting).toString() : null;
                case STATE_RATE -> String.valueOf(settings.state().bytesPerSecond());
                case ENABLE_COMPRESSION -> String.valueOf(settings.on(setting));
                default -> null;
            };
        }

        private static String time(long nanos) {
            return Durations.text(Duration.ofNanos(nanos));
        }

        /** Returns the setting that decided this one's value. */
        private Setting decisive(Setting setting) {
            return switch (setting) {
                case BIND -> sources.last(Setting.IFACE) == null ? setting : Setting.IFACE;
                case SNAPSHOT, STATE_FILE, ROTATED_KEYS_FILE ->
                    sources.last(setting) == null ? Setting.DATA_DIR : setting;
                case STATE_RATE -> sources.last(setting) == null ? Setting.PROFILE : setting;
                case ENABLE_COMPRESSION -> {
                    RawValue disabled = sources.last(Setting.DISABLE_COMPRESSION);
                    yield disabled != null && disabled.on() ? Setting.DISABLE_COMPRESSION : setting;
                }
                default -> setting;
            };
        }

        private @Nullable RawValue tagFrom(String name) {
            RawValue file = sources.last(Setting.TAGS_FILE);
            RawValue role = sources.last(Setting.ROLE);
            if (file != null || (role != null && name.equals("role"))) {
                return file != null ? file : role;
            }
            RawValue from = null;
            for (RawValue given : sources.written(Setting.TAGS)) {
                boolean has = given.byFlag()
                        ? given.texts().stream().anyMatch(text -> text.startsWith(name + "="))
                        : given.pairs().containsKey(name);
                from = has ? given : from;
            }
            return from;
        }
    }
}
