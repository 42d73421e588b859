package dev.hearsay.agent.config;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import dev.hearsay.api.service.Services;
import dev.hearsay.node.text.Durations;
import dev.hearsay.node.text.NearestWord;
import dev.hearsay.node.text.UnicodeText;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;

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
    private final JsonParser parser;
    private final Mistakes mistakes;
    private final ConsulAddresses addresses;
    private final Map<Setting, RawValue> values = new LinkedHashMap<>();
    /** The values that add up instead of replacing each other. */
    private final List<RawValue> added = new ArrayList<>();
    /** The prefix of the keys being read, such as "mdns."; empty at the top level. */
    private String group = "";
    /** The key being read, for error lines; empty before the first. */
    private String key = "";

    private ConfigFile(Path file, Format format, JsonParser parser, Mistakes mistakes, ConsulAddresses addresses) {
        this.file = file;
        this.format = format;
        this.parser = parser;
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
                JsonFactory factory = format == Format.YAML ? new YAMLFactory() : new JsonFactory();
                try (JsonParser parser = factory.createParser(format == Format.HCL ? Hcl.toJson(text) : text)) {
                    return new ConfigFile(file, format, parser, mistakes, addresses).settings();
                }
            }
            cause = "it has more than " + MAX_BYTES + " bytes";
        } catch (Hcl.SyntaxException e) {
            mistakes.add(
                    new ConfigException(file + ", line " + e.line + ": it is not well-formed HCL: " + e.getMessage()));
            return List.of();
        } catch (NoSuchFileException e) {
            cause = "there is no such file";
        } catch (CharConversionException e) {
            cause = e.getMessage();
        } catch (IOException e) {
            cause = "it cannot be read: " + e.getMessage();
        }
        mistakes.add(new ConfigException(file + ": " + cause));
        return List.of();
    }

    private Collection<RawValue> settings() throws IOException {
        try {
            JsonToken first = parser.nextToken();
            if (first == JsonToken.START_OBJECT) {
                readObject();
                if (parser.nextToken() != null) {
                    mistakes.add(wrong("there is more text after the end of the object"));
                }
            } else if (first != null || format != Format.YAML) {
                // A YAML file of nothing but comments says nothing.
                mistakes.add(wrong("the file must hold "
                        + (format == Format.YAML ? YAML_OBJECT : "an object, { \"key\": value, ... }")));
            }
        } catch (JsonProcessingException e) {
            mistakes.add(malformed(e));
        }
        return Stream.concat(values.values().stream(), added.stream()).toList();
    }

    /** Reads up to the end of the object that has just begun. */
    private void readObject() throws IOException {
        JsonStreamContext object = parser.getParsingContext();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            key = group + parser.currentName();
            int line = parser.currentTokenLocation().getLineNr();
            Setting setting = Setting.find(key);
            ConsulKey consul = setting == null ? ConsulKey.find(key) : null;
            JsonToken token = parser.nextToken();
            if (setting == Setting.BOOTSTRAP
                    && (token.isBoolean() || parser.getText().matches("(?i)true|false|0|1"))) {
                addresses.want();
                mistakes.warn(at(
                                line,
                                "'" + parser.getText()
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

    private void readSetting(Setting setting, int line) throws IOException {
        try {
            readValue(setting, parser.currentToken(), line);
        } catch (ConfigException e) {
            mistakes.add(setting, e);
        }
    }

    private void readConsulKey(ConsulKey consul, int line) throws IOException {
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
        } else if (parser.currentToken() != JsonToken.VALUE_NULL) {
            boolean port = consul.use() == ConsulKey.Use.PORT;
            if (consul.use() == ConsulKey.Use.TLS && !parser.currentToken().isScalarValue()) {
                mistakes.add(wrong("expected: a text in quotes, true or false"));
            } else if (consul.use() != ConsulKey.Use.TLS
                    && !isText()
                    && !(port && parser.currentToken().isNumeric())) {
                mistakes.add(wrong(port ? "expected: a port, or -1 for none" : "expected: an address, in quotes"));
            } else if (!parser.getText().isEmpty()) {
                addresses.take(new RawValue(setting, key, place(line), List.of(parser.getText()), Map.of(), null));
            }
        }
    }

    private void readTuning(Setting setting, int line) throws IOException {
        JsonToken token = parser.currentToken();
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
    private boolean turnsOn() throws IOException {
        JsonToken token = parser.currentToken();
        if (!token.isStructStart()) {
            return token != JsonToken.VALUE_NULL
                    && token != JsonToken.VALUE_FALSE
                    && !parser.getText().matches("|0|-1");
        }
        boolean on = false;
        boolean disabled = false;
        while (!parser.nextToken().isStructEnd()) {
            if (parser.currentToken() != JsonToken.FIELD_NAME) {
                disabled |= parser.currentToken() == JsonToken.VALUE_FALSE && "enabled".equals(parser.currentName());
                on |= turnsOn();
            }
        }
        return on && !disabled;
    }

    /** Skips what is left of a value that is wrong. */
    @SuppressWarnings("ReferenceEquality")
    private void skipTo(JsonStreamContext outer) throws IOException {
        while (parser.getParsingContext() != outer) {
            parser.nextToken();
        }
    }

    private void readDefinitions(Setting setting) throws IOException, ConfigException {
        if (parser.currentToken() == JsonToken.START_OBJECT) {
            added.add(new DefinitionParser(file, parser, setting, mistakes).read());
            return;
        }
        JsonStreamContext list = parser.getParsingContext();
        for (int count = 0; parser.nextToken() != JsonToken.END_ARRAY; count++) {
            if (count == Services.MAX_CHECKS) {
                throw wrong(DefinitionMerger.LIMITS);
            }
            try {
                added.add(new DefinitionParser(file, parser, setting, mistakes).read());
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

    private void readValue(Setting setting, JsonToken token, int line) throws IOException, ConfigException {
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
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                texts.add(element());
            }
        } else if (token == JsonToken.START_OBJECT) {
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                String name = parser.currentName();
                parser.nextToken();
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
    private String scalar(Kind kind) throws IOException {
        return switch (kind) {
            case SWITCH -> String.valueOf(parser.currentToken() == JsonToken.VALUE_TRUE);
            case NUMBER -> number(parser).toString();
            default -> parser.getText();
        };
    }

    /** Returns the number at the parser. Leading zeros do not make it octal, as they did before YAML 1.2. */
    static Number number(JsonParser parser) throws IOException {
        return parser.getText().matches("[-+]?0\\d{1,17}") ? Long.valueOf(parser.getText()) : parser.getNumberValue();
    }

    /** Returns whether the value is a text. YAML reads {@code off} and {@code no} as false, but here they count as texts. */
    private boolean isText() throws IOException {
        JsonToken token = parser.currentToken();
        return token == JsonToken.VALUE_STRING
                || (token.isBoolean()
                        && format == Format.YAML
                        && !parser.getText().matches("(?i)true|false"));
    }

    private String element() throws IOException, ConfigException {
        refuseAlias();
        if (!isText()) {
            throw wrong("expected in it: " + Kind.TEXT.text() + hint(Kind.TEXT));
        }
        return parser.getText();
    }

    private void refuseAlias() throws IOException, ConfigException {
        if (parser instanceof YAMLParser yaml && yaml.isCurrentAlias()) {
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
        return at(parser.currentTokenLocation().getLineNr(), rule);
    }

    private ConfigException at(int line, String rule) {
        return new ConfigException(place(line) + (key.isEmpty() ? "" : ", key '" + key + "'") + ": " + rule);
    }

    private String place(int line) {
        return file + ", line " + line;
    }

    private ConfigException malformed(JsonProcessingException e) throws IOException {
        // The JSON parser reads a value together with its key, so it may be one key ahead of this object.
        String name = parser.currentName();
        key = name == null ? key : group + name;
        Setting setting = Setting.find(key);
        String why = setting != null && setting.row().secret ? "" : ": " + cause(e);
        int line = Math.max(1, e.getLocation() == null ? 1 : e.getLocation().getLineNr());
        return at(
                line,
                "it is not well-formed " + format + why
                        + (Format.of(file) == null && key.isEmpty()
                                ? ". For another format, end the name in " + Format.ENDINGS
                                : ""));
    }

    /** Returns the parser's complaint in one line. */
    private static String cause(JsonProcessingException e) {
        if (e.getCause() instanceof MarkedYAMLException yaml) {
            // Its message has the problem on the second line, or on the fifth.
            Mark begun = yaml.getContextMark();
            String context = yaml.getContext() == null ? "" : yaml.getContext();
            String from = context.isEmpty() || begun == null ? "" : " that begins on line " + (begun.getLine() + 1);
            return context + from + (context.isEmpty() ? "" : ": ") + yaml.getProblem();
        }
        return JsonAdvice.with(String.valueOf(e.getOriginalMessage()));
    }
}
