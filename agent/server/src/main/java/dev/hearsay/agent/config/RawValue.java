package dev.hearsay.agent.config;

import dev.hearsay.agent.ValueParser;
import dev.hearsay.core.membership.AllowList;
import dev.hearsay.net.host.EnvironmentVariable;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.node.text.HostPort;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A setting's value as it was written, with its origin. Its errors name the place, the setting and the rule in one line.
 *
 * @param name the name that was used: a flag such as {@code -bind}, or a key such as {@code bind}
 * @param where file and line, as in {@code "agent.json, line 3"}; empty for the command line and the environment
 * @param texts one text, or a list
 * @param pairs the value of {@link Kind#PAIRS}; empty for other kinds
 * @param definition a parsed service or check; null for other kinds
 */
record RawValue(
        Setting setting,
        String name,
        String where,
        List<String> texts,
        Map<String, String> pairs,
        @Nullable Object definition) {
    /** How many characters of a wrong value an error repeats. A guess. */
    private static final int SHOWN = 100;

    /** Returns the value of a flag. */
    static RawValue flag(Setting setting, List<String> texts) {
        return new RawValue(setting, setting.flag(), "", texts, Map.of(), null);
    }

    /** Returns the value of an environment variable, which is parsed like its flag. */
    static RawValue variable(EnvironmentVariable variable) {
        Setting setting = switch (variable.kind()) {
            case NAME -> Setting.NODE;
            case ADVERTISE -> Setting.ADVERTISE;
            case SEEDS -> Setting.RETRY_JOIN;
            case BOOTSTRAP -> Setting.BOOTSTRAP;
            case VOTERS -> Setting.VOTERS;
            case LABEL -> Setting.LABEL;
            case ENCRYPT -> Setting.ENCRYPT;
            case PROBE_ADDR -> Setting.PROBE_ADDR;
            case TAGS -> Setting.TAGS;
        };
        String text = setting == Setting.TAGS ? variable.tag() + "=" + variable.value() : variable.value();
        return new RawValue(setting, variable.name(), "", List.of(text), Map.of(), null);
    }

    /** Returns the setting's default. */
    static RawValue initial(Setting setting) {
        return new RawValue(setting, setting.key(), "", List.of(setting.initial()), Map.of(), null);
    }

    /** Returns another value with this one's origin. */
    RawValue as(Setting other, String text) {
        return new RawValue(other, name, where, List.of(text), Map.of(), null);
    }

    /** Returns whether it came from a flag or a variable. */
    boolean byFlag() {
        return where.isEmpty();
    }

    boolean byVariable() {
        return byFlag() && !name.startsWith("-");
    }

    /** Names it for a message about two settings: {@code -encrypt}, or {@code encrypt_key (agent.json, line 3)}. */
    String origin() {
        return byFlag() ? name : name + " (" + where + ")";
    }

    /** Returns the text; the last one if a flag was repeated. */
    String text() {
        return texts.get(texts.size() - 1);
    }

    boolean on() {
        return texts.isEmpty() || Boolean.parseBoolean(text());
    }

    /** Returns the named texts, in the order given. */
    Map<String, String> named() throws ConfigException {
        if (!byFlag()) {
            return pairs;
        }
        Map<String, String> named = new LinkedHashMap<>();
        for (Map.Entry<String, String> pair : each(texts, ValueParser::pair)) {
            named.put(pair.getKey(), pair.getValue());
        }
        return named;
    }

    /** Returns the addresses. One text may hold several, separated by commas. */
    List<String> addresses(int defaultPort) throws ConfigException {
        List<String> addresses = items();
        if (addresses.stream().anyMatch(address -> address.contains("provider=") || address.contains("{{"))) {
            // The value is not repeated: it often has credentials in it.
            throw new ConfigException(origin()
                    + ": cloud auto-join and templates are not supported: write addresses or a DNS name,"
                    + " or give retry_join 'exec=COMMAND' with a command that prints addresses");
        }
        if (addresses.stream().anyMatch(SeedCommand::matches)) {
            throw new ConfigException(
                    origin() + ": exec= works only as a whole value of -retry-join, or of retry_join in a file");
        }
        each(addresses, address -> HostPort.parse(address, defaultPort));
        return addresses;
    }

    /** Returns the addresses, and then the {@linkplain SeedCommand commands}. Only a flag or a file may have those. */
    List<String> addressesAndCommands(int defaultPort) throws ConfigException {
        List<String> commands = texts.stream()
                .filter(text -> !byVariable() && SeedCommand.matches(text))
                .toList();
        try {
            commands.forEach(SeedCommand::words);
        } catch (IllegalArgumentException e) {
            // Its arguments may hold credentials.
            throw new ConfigException(origin() + ": " + e.getMessage());
        }
        List<String> others =
                texts.stream().filter(text -> !commands.contains(text)).toList();
        List<String> all = new RawValue(setting, name, where, others, pairs, null).addresses(defaultPort);
        all.addAll(commands);
        return all;
    }

    /** Returns at least one network. One text may hold several, separated by commas. */
    List<String> networks() throws ConfigException {
        List<String> networks = items();
        if (networks.isEmpty()) {
            throw invalid("write a network, as 10.0.0.0/8");
        }
        parse(String.join(",", networks), text -> AllowList.of(networks));
        return networks;
    }

    /** Returns the names of the voters. One text may hold several, separated by commas. */
    List<String> voters() throws ConfigException {
        return parse(String.join(",", texts), text -> Voters.parse(texts).names());
    }

    /** Splits all texts at commas, trims the items, and drops the blank ones. */
    private List<String> items() {
        List<String> items = new ArrayList<>();
        for (String text : texts) {
            for (String each : text.split(",", -1)) {
                if (!each.isBlank()) {
                    items.add(each.trim());
                }
            }
        }
        return items;
    }

    /** Parses each part of the value. */
    <T> List<T> each(List<String> parts, Function<String, T> parser) throws ConfigException {
        List<T> all = new ArrayList<>();
        for (String part : parts) {
            all.add(parse(part, parser));
        }
        return all;
    }

    /** Parses the value, or a part of it; the message of an {@link IllegalArgumentException} is the rule that it breaks. */
    <T> T parse(String part, Function<String, T> parser) throws ConfigException {
        try {
            return parser.apply(part);
        } catch (IllegalArgumentException e) {
            throw invalid(part, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the error for a value that breaks this rule. */
    ConfigException invalid(String rule) {
        return invalid(texts.isEmpty() ? "" : text(), rule);
    }

    /** Returns the error for a part of the value that breaks this rule. It does not repeat a secret. */
    ConfigException invalid(String part, String rule) {
        String shown = part.length() > SHOWN ? part.substring(0, SHOWN) + "..." : part;
        String what = setting.row().secret ? "invalid value" : "invalid value '" + shown + "'";
        return new ConfigException((byFlag() ? "" : where + ": ") + what + " for " + name + ": " + rule);
    }
}
