package dev.hearsay.agent.config;

import dev.hearsay.agent.ValueParser;
import dev.hearsay.core.membership.AllowList;
import dev.hearsay.net.host.EnvironmentVariable;
import dev.hearsay.node.text.HostPort;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The value of a setting as somebody wrote it, and where. What is wrong with it is said in one line that names the place, the
 * setting and the rule.
 *
 * @param setting which one
 * @param name what it was called there: a flag as {@code -bind}, a key as {@code bind}
 * @param where the file and the line, as {@code "agent.json, line 3"}; empty for the command line and the environment
 * @param texts the value: one text, or a list
 * @param pairs the value of one with names; empty for others
 * @param definition a service or a check, parsed; null for other kinds
 */
record RawValue(
        Setting setting,
        String name,
        String where,
        List<String> texts,
        Map<String, String> pairs,
        @Nullable Object definition) {
    /** How much of a wrong value an error repeats. */
    private static final int SHOWN = 100;

    /** A flag of the command line. */
    static RawValue flag(Setting setting, List<String> texts) {
        return new RawValue(setting, setting.flag(), "", texts, Map.of(), null);
    }

    /** A variable of the environment. It is read as the flag is. */
    static RawValue variable(EnvironmentVariable variable) {
        Setting setting = switch (variable.kind()) {
            case NAME -> Setting.NODE;
            case ADVERTISE -> Setting.ADVERTISE;
            case SEEDS -> Setting.RETRY_JOIN;
            case LABEL -> Setting.LABEL;
            case ENCRYPT -> Setting.ENCRYPT;
            case TAGS -> Setting.TAGS;
        };
        String text = setting == Setting.TAGS ? variable.tag() + "=" + variable.value() : variable.value();
        return new RawValue(setting, variable.name(), "", List.of(text), Map.of(), null);
    }

    /** The value that the setting has when nobody says anything. */
    static RawValue initial(Setting setting) {
        return new RawValue(setting, setting.key(), "", List.of(setting.initial()), Map.of(), null);
    }

    /** Returns another value with this one's origin. */
    RawValue as(Setting other, String text) {
        return new RawValue(other, name, where, List.of(text), Map.of(), null);
    }

    /** Whether a flag or a variable gave it. */
    boolean byFlag() {
        return where.isEmpty();
    }

    /** What to call it in a line about two settings: {@code -encrypt}, or {@code encrypt_key (agent.json, line 3)}. */
    String origin() {
        return byFlag() ? name : name + " (" + where + ")";
    }

    /** The text; the last if there are several, as with a flag that is repeated. */
    String text() {
        return texts.get(texts.size() - 1);
    }

    /** On or off. */
    boolean on() {
        return texts.isEmpty() || Boolean.parseBoolean(text());
    }

    /** Texts by name, in the order given. */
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

    /** Addresses, also several in one text with commas between. */
    List<String> addresses(int defaultPort) throws ConfigException {
        List<String> addresses = items();
        if (addresses.stream().anyMatch(address -> address.contains("provider=") || address.contains("{{"))) {
            // The value is not repeated: it often has credentials in it.
            throw new ConfigException(
                    origin()
                            + ": cloud auto-join and templates are not supported: write addresses, or a DNS name that has them");
        }
        each(addresses, address -> HostPort.parse(address, defaultPort));
        return addresses;
    }

    /** Networks, likewise; at least one. */
    List<String> networks() throws ConfigException {
        List<String> networks = items();
        if (networks.isEmpty()) {
            throw invalid("write a network, as 10.0.0.0/8");
        }
        parse(String.join(",", networks), text -> AllowList.of(networks));
        return networks;
    }

    /** What stands between commas in all texts, without blanks around it; what is blank does not count. */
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

    /** What the parser makes of each part of the value. */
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

    /** Says that the value breaks that rule. */
    ConfigException invalid(String rule) {
        return invalid(texts.isEmpty() ? "" : text(), rule);
    }

    /** Says that a part of the value breaks that rule. A secret is not repeated. */
    ConfigException invalid(String part, String rule) {
        String shown = part.length() > SHOWN ? part.substring(0, SHOWN) + "..." : part;
        String what = setting.row().secret ? "invalid value" : "invalid value '" + shown + "'";
        return new ConfigException((byFlag() ? "" : where + ": ") + what + " for " + name + ": " + rule);
    }
}
