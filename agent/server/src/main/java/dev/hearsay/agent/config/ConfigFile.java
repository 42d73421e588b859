package dev.hearsay.agent.config;

import dev.hearsay.api.service.Services;
import dev.hearsay.node.file.FileErrors;
import dev.hearsay.node.text.Durations;
import dev.hearsay.node.text.NearestWord;
import dev.hearsay.node.text.UnicodeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads one configuration file, in the {@link Format} that its name ends in, or else as JSON. Each mistake is reported with file,
 * line and key. Used once.
 *
 * <p>As in Serf, keys ignore letter case, the last of several equal keys wins, and a null, empty or zero value counts as absent. A
 * key that is neither a setting nor a {@link ConsulKey} is an error.
 */
final class ConfigFile {
    /** Longest file. */
    static final int MAX_BYTES = 1 << 20;

    static final String NO_ALIAS = "an alias (*name) is not understood here: write the value";

    private static final String YAML_OBJECT = "an object, key: value, with a space after the colon";

    private final Path file;
    private final Format format;
    private final ConfigTokens tokens;
    private final Mistakes mistakes;
    private final ConsulAddresses addresses;
    private final Map<Setting, RawValue> values = new LinkedHashMap<>();
    /** The values that add up instead of replacing each other. */
    private final List<RawValue> added = new ArrayList<>();
    /** The prefix of the keys being read, such as "mdns."; empty at the top level. */
    private String group = "";
    /** The key being read, for error lines; empty before the first. */
    private String key = "";

    private ConfigFile(Path file, Format format, ConfigTokens tokens, Mistakes mistakes, ConsulAddresses addresses) {
        this.file = file;
        this.format = format;
        this.tokens = tokens;
        this.mistakes = mistakes;
        this.addresses = addresses;
    }

    /** Returns the file's values in order. Mistakes go to {@code mistakes}, and Consul's hosts and ports to {@code addresses}. */
    static Collection<RawValue> read(Path file, Mistakes mistakes, ConsulAddresses addresses) {
        Format format = Objects.requireNonNullElse(Format.of(file), Format.JSON);
        String cause;
        try {
            if (Files.size(file) <= MAX_BYTES) {
                String text = UnicodeText.decode(Files.readAllBytes(file));
                return new ConfigFile(file, format, tokens(format, text), mistakes, addresses).settings();
            }
            cause = "it has more than " + MAX_BYTES + " bytes";
        } catch (Hcl.SyntaxException e) {
            mistakes.add(
                    new ConfigException(file + ", line " + e.line + ": it is not well-formed HCL: " + e.getMessage()));
            return List.of();
        } catch (IOException e) {
            cause = FileErrors.reason(e);
        }
        mistakes.add(new ConfigException(file + ": " + cause));
        return List.of();
    }

    private static ConfigTokens tokens(Format format, String text) throws Hcl.SyntaxException {
        if (format == Format.YAML) {
            return new YamlTokens(text);
        }
        String json = format == Format.HCL ? Hcl.toJson(text) : text;
        return new ConfigTokens.Json(new JsonFactory().createParser(ObjectReadContext.empty(), json));
    }

    private Collection<RawValue> settings() {
        try {
            JsonToken first = tokens.next();
            if (first == JsonToken.START_OBJECT) {
                readObject();
                if (tokens.next() != null) {
                    mistakes.add(wrong("there is more text after the end of the object"));
                }
            } else if (first != null || format != Format.YAML) {
                // A YAML file of nothing but comments says nothing.
                mistakes.add(wrong("the file must hold "
                        + (format == Format.YAML ? YAML_OBJECT : "an object, { \"key\": value, ... }")));
            }
        } catch (JacksonException e) {
            mistakes.add(malformed(e));
        }
        return Stream.concat(values.values().stream(), added.stream()).toList();
    }

    /** Reads up to the end of the object that has just begun. */
    private void readObject() {
        int object = tokens.depth();
        while (tokens.next() != JsonToken.END_OBJECT) {
            key = group + tokens.text();
            int line = tokens.line();
            Setting setting = Setting.find(key);
            ConsulKey consul = setting == null ? ConsulKey.find(key) : null;
            tokens.next();
            JsonToken token = tokens.current();
            if (setting == Setting.BOOTSTRAP
                    && (token.isBoolean() || tokens.text().matches("(?i)true|false|0|1"))) {
                addresses.want();
                mistakes.warn(at(
                                line,
                                "'" + tokens.text()
                                        + "' counts as Consul's setting, which does not change how this agent bootstraps,"
                                        + " but turns on Consul's API and DNS, by default on loopback. Write auto, majority, never or always")
                        .getMessage());
            } else if (setting != null) {
                readSetting(setting, line);
            } else if (token == JsonToken.START_OBJECT && (Setting.isGroup(key) || ConsulKey.isGroup(key))) {
                String outer = group;
                group = key + ".";
                readObject();
                group = outer;
            } else if (consul != null) {
                readConsulKey(consul, line);
            } else if (group.isEmpty() && ConsulKey.isGroup(key)) {
                mistakes.add(at(line, "expected: an object"));
            } else {
                mistakes.add(at(line, "there is no such setting" + meant()));
            }
            skipTo(object);
        }
    }

    private void readSetting(Setting setting, int line) {
        try {
            readValue(setting, tokens.current(), line);
        } catch (ConfigException e) {
            mistakes.add(setting, e);
        }
    }

    private void readConsulKey(ConsulKey consul, int line) {
        addresses.want();
        Setting setting = consul.setting();
        if (setting == null) {
            boolean on = turnsOn();
            if (on && consul.use() == ConsulKey.Use.REFUSED) {
                mistakes.add(at(line, "it is not supported: " + consul.reason() + ". Remove the key"));
            } else if (on) {
                mistakes.warn(at(line, "it has no effect: " + consul.reason()).getMessage());
            }
        } else if (consul.use() == ConsulKey.Use.ALIAS) {
            readSetting(setting, line);
        } else if (consul.use() == ConsulKey.Use.TUNING) {
            readTuning(setting, line);
        } else if (tokens.current() != JsonToken.VALUE_NULL) {
            boolean port = consul.use() == ConsulKey.Use.PORT;
            if (consul.use() == ConsulKey.Use.TLS && !tokens.current().isScalarValue()) {
                mistakes.add(wrong("expected: a text in quotes, true or false"));
            } else if (consul.use() != ConsulKey.Use.TLS
                    && !isText()
                    && !(port && tokens.current().isNumeric())) {
                mistakes.add(wrong(port ? "expected: a port, or -1 for none" : "expected: an address, in quotes"));
            } else if (!tokens.text().isEmpty()) {
                addresses.take(new RawValue(setting, key, place(line), List.of(tokens.text()), Map.of(), null));
            }
        }
    }

    private void readTuning(Setting setting, int line) {
        JsonToken token = tokens.current();
        boolean isSwitch = setting.kind() == Kind.SWITCH;
        boolean usable = isSwitch
                ? token.isBoolean()
                : token == JsonToken.VALUE_NUMBER_INT && scalar(Kind.NUMBER).matches("\\d{1,9}");
        if (usable) {
            readSetting(setting, line);
        } else if (token != JsonToken.VALUE_NULL) {
            String expected = isSwitch ? "true or false" : "a limit, or 0 for none";
            mistakes.warn(at(line, "it has no effect: write " + expected + ", without quotes")
                    .getMessage());
        }
    }

    /** Reads a value, and returns whether it asks for anything. False, empty, 0, -1 and {@code enabled: false} do not. */
    private boolean turnsOn() {
        JsonToken token = tokens.current();
        if (!token.isStructStart()) {
            return token != JsonToken.VALUE_NULL
                    && token != JsonToken.VALUE_FALSE
                    && !tokens.text().matches("|0|-1");
        }
        boolean on = false;
        boolean disabled = false;
        for (tokens.next(); !tokens.current().isStructEnd(); tokens.next()) {
            if (tokens.current() != JsonToken.PROPERTY_NAME) {
                disabled |= tokens.current() == JsonToken.VALUE_FALSE && "enabled".equals(tokens.key());
                on |= turnsOn();
            }
        }
        return on && !disabled;
    }

    /** Skips what is left of a value that is wrong. */
    private void skipTo(int depth) {
        while (tokens.depth() > depth) {
            tokens.next();
        }
    }

    private void readDefinitions(Setting setting) throws ConfigException {
        if (tokens.current() == JsonToken.START_OBJECT) {
            added.add(new DefinitionParser(file, tokens, setting, mistakes).read());
            return;
        }
        int list = tokens.depth();
        for (int count = 0; tokens.next() != JsonToken.END_ARRAY; count++) {
            if (count == Services.MAX_CHECKS) {
                throw wrong(DefinitionMerger.LIMITS);
            }
            try {
                added.add(new DefinitionParser(file, tokens, setting, mistakes).read());
            } catch (ConfigException e) {
                mistakes.add(setting, e);
                skipTo(list);
            }
        }
    }

    /** Suggests the key that was probably meant. People sometimes write a flag's name instead. */
    private String meant() {
        String flag = "-" + key.replace('_', '-');
        String meant = Stream.of(Setting.values())
                .filter(setting -> setting.flag().equalsIgnoreCase(flag))
                .map(Setting::key)
                .findFirst()
                .orElseGet(() -> NearestWord.word(
                        key,
                        Stream.concat(Stream.of(Setting.values()).map(Setting::key), ConsulKey.effective())
                                .toList()));
        return meant.isEmpty() ? "" : "; is '" + meant + "' meant?";
    }

    private void readValue(Setting setting, JsonToken token, int line) throws ConfigException {
        if (token == JsonToken.VALUE_NULL) {
            if (setting.row().protects) {
                added.add(new RawValue(setting, key, place(line), List.of(""), Map.of(), null));
            }
            return;
        }
        boolean fits = switch (setting.kind()) {
            case TEXT, TIME -> isText() || (setting.row().takesNumber && token == JsonToken.VALUE_NUMBER_INT);
            case NUMBER -> token == JsonToken.VALUE_NUMBER_INT;
            case SWITCH -> token.isBoolean();
            case LIST -> token == JsonToken.START_ARRAY;
            case PAIRS -> token == JsonToken.START_OBJECT;
            case DEFINITIONS -> token.isStructStart();
        };
        if (!fits) {
            throw wrong("expected: " + setting.kind().text() + hint(setting.kind()));
        }
        if (setting.kind() == Kind.DEFINITIONS) {
            readDefinitions(setting);
            return;
        }
        List<String> texts = new ArrayList<>();
        Map<String, String> pairs = new LinkedHashMap<>();
        if (token == JsonToken.START_ARRAY) {
            while (tokens.next() != JsonToken.END_ARRAY) {
                texts.add(element());
            }
        } else if (token == JsonToken.START_OBJECT) {
            while (tokens.next() != JsonToken.END_OBJECT) {
                String name = tokens.text();
                tokens.next();
                pairs.put(name, element());
            }
        } else {
            refuseAlias();
            texts.add(scalar(setting.kind()));
        }
        RawValue value = new RawValue(setting, key, place(line), List.copyOf(texts), pairs, null);
        if (saysNothing(value)) {
            return;
        }
        RawValue earlier = values.get(setting);
        if (earlier != null
                && token.isStructStart()
                && (format == Format.HCL || !earlier.name().equalsIgnoreCase(key))) {
            // HCL's repeated blocks add up, and so do tags and node_meta.
            added.add(value);
        } else {
            values.put(setting, value);
        }
    }

    /** Returns a value in its plain spelling: YAML has {@code yes} and {@code On} for true, and {@code 0x10} for 16. */
    private String scalar(Kind kind) {
        return switch (kind) {
            case SWITCH -> String.valueOf(tokens.current() == JsonToken.VALUE_TRUE);
            case NUMBER -> tokens.number().toString();
            default -> tokens.text();
        };
    }

    /** Returns whether the value is a text. YAML reads {@code off} and {@code no} as false, but here they count as texts. */
    private boolean isText() {
        JsonToken token = tokens.current();
        return token == JsonToken.VALUE_STRING
                || (token.isBoolean() && format == Format.YAML && !tokens.text().matches("(?i)true|false"));
    }

    private String element() throws ConfigException {
        refuseAlias();
        if (!isText()) {
            throw wrong("expected in it: " + Kind.TEXT.text() + hint(Kind.TEXT));
        }
        return tokens.text();
    }

    private void refuseAlias() throws ConfigException {
        if (tokens.isAlias()) {
            throw wrong(NO_ALIAS);
        }
    }

    /** Returns whether a value counts as absent. Go's decoder cannot tell empty from absent, and Serf's files rely on that. */
    private static boolean saysNothing(RawValue value) {
        boolean zeroCounts = value.setting().row().zeroCounts;
        return switch (value.setting().kind()) {
            case TEXT -> value.text().isEmpty() && !value.setting().row().protects;
            case TIME -> value.text().isEmpty() || (!zeroCounts && Durations.isZero(value.text()));
            case NUMBER -> !zeroCounts && value.text().equals("0");
            case SWITCH, DEFINITIONS -> false;
            case LIST -> value.texts().isEmpty();
            case PAIRS -> value.pairs().isEmpty();
        };
    }

    private String hint(Kind kind) {
        return switch (kind) {
            case TEXT -> ", in quotes";
            case TIME -> ", in quotes, as \"30s\"";
            case NUMBER -> ", without quotes, as 5";
            case SWITCH -> ", without quotes";
            case LIST -> ", as [\"one\", \"two\"]";
            case DEFINITIONS -> format == Format.HCL ? ", as { name = \"web\" }" : ", as {\"name\": \"web\", ...}";
            case PAIRS -> format == Format.HCL ? ", as { role = \"web\" }" : ", as {\"role\": \"web\"}";
        };
    }

    private ConfigException wrong(String rule) {
        return at(tokens.line(), rule);
    }

    private ConfigException at(int line, String rule) {
        return new ConfigException(place(line) + (key.isEmpty() ? "" : ", key '" + key + "'") + ": " + rule);
    }

    private String place(int line) {
        return file + ", line " + line;
    }

    private ConfigException malformed(JacksonException e) {
        // The JSON parser reads a value together with its key, so it may be one key ahead of this object.
        String name = tokens.key();
        key = name == null ? key : group + name;
        Setting setting = Setting.find(key);
        String cause = format == Format.YAML ? e.getOriginalMessage() : JsonAdvice.with(e);
        String why = setting != null && setting.row().secret ? "" : ": " + cause;
        int line = Math.max(1, e.getLocation() == null ? 1 : e.getLocation().getLineNr());
        return at(
                line,
                "it is not well-formed " + format + why
                        + (Format.of(file) == null && key.isEmpty()
                                ? ". For another format, end the name in " + Format.ENDINGS
                                : ""));
    }
}
