package dev.hearsay.agent.config;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import dev.hearsay.agent.GoDuration;
import dev.hearsay.api.service.Services;
import dev.hearsay.experiment.NearestWord;
import dev.hearsay.experiment.UnicodeText;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/**
 * Reads one configuration file: JSON as Serf reads it, or YAML if the name ends in {@code .yaml} or {@code .yml}. Whatever is
 * wrong is said with file, line and key. Used once.
 *
 * <p>As in Serf, keys are the same in either case, the last of several equal ones counts, and what is null, empty or zero says
 * nothing. A key that does not exist is an error.
 */
final class ConfigFile {
    /** Longest file. */
    static final int MAX_BYTES = 1 << 20;

    static final String NO_ALIAS = "an alias (*name) is not understood here: write the value";

    private static final String YAML_OBJECT = "an object, key: value, with a blank behind the colon";

    private final Path file;
    private final JsonParser parser;
    private final Mistakes mistakes;
    private final Map<Setting, RawValue> values = new LinkedHashMap<>();
    private final List<RawValue> definitions = new ArrayList<>();
    /** What stands before the keys of the object being read, as "mdns."; empty for the whole file's. */
    private String group = "";
    /** The key being read, for error lines; empty before the first. */
    private String key = "";

    private ConfigFile(Path file, JsonParser parser, Mistakes mistakes) {
        this.file = file;
        this.parser = parser;
        this.mistakes = mistakes;
    }

    /** Whether a file of that name is read as YAML. */
    static boolean isYaml(Path file) {
        String name = file.toString().toLowerCase(Locale.ROOT);
        return name.endsWith(".yaml") || name.endsWith(".yml");
    }

    /** What the file says, in its order; what is wrong in it goes to the mistakes. */
    static Collection<RawValue> read(Path file, Mistakes mistakes) {
        String cause;
        try {
            if (Files.size(file) <= MAX_BYTES) {
                JsonFactory format = isYaml(file) ? new YAMLFactory() : new JsonFactory();
                try (JsonParser parser = format.createParser(UnicodeText.decode(Files.readAllBytes(file)))) {
                    return new ConfigFile(file, parser, mistakes).settings();
                }
            }
            cause = "it has more than " + MAX_BYTES + " bytes";
        } catch (NoSuchFileException e) {
            cause = "there is no such file";
        } catch (CharacterCodingException e) {
            cause = "it is neither UTF-8 nor UTF-16: save it as UTF-8";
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
                    mistakes.add(wrong("there is something behind the end of the object"));
                }
            } else if (first != null || !isYaml(file)) {
                // A YAML file of nothing but comments says nothing.
                mistakes.add(wrong(
                        "the file must hold " + (isYaml(file) ? YAML_OBJECT : "an object, { \"key\": value, ... }")));
            }
        } catch (JsonProcessingException e) {
            mistakes.add(malformed(e));
        }
        return Stream.concat(values.values().stream(), definitions.stream()).toList();
    }

    /** Reads up to the end of the object that has just begun. */
    private void readObject() throws IOException {
        JsonStreamContext object = parser.getParsingContext();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            key = group + parser.currentName();
            int line = parser.currentTokenLocation().getLineNr();
            Setting setting = Setting.find(key);
            JsonToken token = parser.nextToken();
            if (setting != null) {
                try {
                    readValue(setting, token, line);
                } catch (ConfigException e) {
                    mistakes.add(setting, e);
                }
            } else if (token == JsonToken.START_OBJECT && group.isEmpty() && Setting.isGroup(key)) {
                group = key + ".";
                readObject();
                group = "";
            } else {
                mistakes.add(at(line, "there is no such setting" + meant()));
            }
            skipTo(object);
        }
    }

    /** Skips what is left of a value that is wrong. */
    private void skipTo(JsonStreamContext outer) throws IOException {
        while (parser.getParsingContext() != outer) {
            parser.nextToken();
        }
    }

    private void readDefinitions(Setting setting) throws IOException, ConfigException {
        if (parser.currentToken() == JsonToken.START_OBJECT) {
            definitions.add(new DefinitionParser(file, parser, setting).read());
            return;
        }
        JsonStreamContext list = parser.getParsingContext();
        for (int count = 0; parser.nextToken() != JsonToken.END_ARRAY; count++) {
            if (count == Services.MAX_CHECKS) {
                throw wrong(DefinitionMerger.LIMITS);
            }
            try {
                definitions.add(new DefinitionParser(file, parser, setting).read());
            } catch (ConfigException e) {
                mistakes.add(setting, e);
                skipTo(list);
            }
        }
    }

    /** Which key was perhaps meant: a flag is sometimes taken for one. */
    private String meant() {
        String flag = "-" + key.replace('_', '-');
        String meant = Stream.of(Setting.values())
                .filter(setting -> setting.flag().equalsIgnoreCase(flag))
                .map(Setting::key)
                .findFirst()
                .orElseGet(() -> NearestWord.word(
                        key, Stream.of(Setting.values()).map(Setting::key).toList()));
        return meant.isEmpty() ? "" : "; is '" + meant + "' meant?";
    }

    private void readValue(Setting setting, JsonToken token, int line) throws IOException, ConfigException {
        if (token == JsonToken.VALUE_NULL) {
            return;
        }
        boolean fits = switch (setting.kind()) {
            case TEXT, TIME -> isText();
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
        if (!saysNothing(value)) {
            values.put(setting, value);
        }
    }

    /** The value, and not how it is written: YAML has {@code yes} and {@code On} for true, and {@code 0x10} for 16. */
    private String scalar(Kind kind) throws IOException {
        return switch (kind) {
            case SWITCH -> String.valueOf(parser.currentToken() == JsonToken.VALUE_TRUE);
            case NUMBER -> parser.getNumberValue().toString();
            default -> parser.getText();
        };
    }

    /** Whether a text stands there. To YAML, {@code off} and {@code no} are false; where a text must be, they are texts. */
    private boolean isText() throws IOException {
        JsonToken token = parser.currentToken();
        return token == JsonToken.VALUE_STRING
                || (token.isBoolean() && isYaml(file) && !parser.getText().matches("(?i)true|false"));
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

    /** Go's decoder cannot tell an empty value from none; files rely on it. */
    private static boolean saysNothing(RawValue value) {
        boolean zeroCounts = value.setting().row().zeroCounts;
        return switch (value.setting().kind()) {
            case TEXT -> value.text().isEmpty();
            case TIME -> value.text().isEmpty() || (!zeroCounts && GoDuration.isZero(value.text()));
            case NUMBER -> !zeroCounts && value.text().equals("0");
            case SWITCH, DEFINITIONS -> false;
            case LIST -> value.texts().isEmpty();
            case PAIRS -> value.pairs().isEmpty();
        };
    }

    private static String hint(Kind kind) {
        return switch (kind) {
            case TEXT -> ", in quotes";
            case TIME -> ", in quotes, as \"30s\"";
            case NUMBER -> ", without quotes, as 5";
            case SWITCH -> ", without quotes";
            case LIST -> ", as [\"one\", \"two\"]";
            case DEFINITIONS -> ", as {\"name\": \"web\", ...}";
            case PAIRS -> ", as {\"role\": \"web\"}";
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
        // JSON's parser looks at the value as soon as it has the key: it may know one more than this object does.
        String name = parser.currentName();
        key = name == null ? key : group + name;
        Setting setting = Setting.find(key);
        String why = setting != null && setting.row().secret ? "" : ": " + cause(e);
        int line = Math.max(1, e.getLocation() == null ? 1 : e.getLocation().getLineNr());
        return at(line, "it is not well-formed " + (isYaml(file) ? "YAML" : "JSON") + why);
    }

    /** What the parser complains of, in one line. */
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
