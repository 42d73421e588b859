package dev.hearsay.agent.config;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import dev.hearsay.agent.service.CheckDefinition;
import dev.hearsay.agent.service.DefinitionException;
import dev.hearsay.agent.service.ServiceDefinitions;
import dev.hearsay.api.service.Registration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads one service or check from a configuration file. It remembers each field's line, for the message about a mistake. Used once. */
final class DefinitionParser {
    /** More than any definition needs. */
    private static final int MAX_DEPTH = 16;

    private static final Pattern TEXT_FIELD =
            Pattern.compile("(?i)(^|\\.)((meta|header|tags|args)[.\\[]|(name|notes|body|(service_?|check_?)?id)$)");

    private final Path file;
    private final JsonParser parser;
    private final Setting setting;
    private final Mistakes mistakes;
    private final Map<String, Integer> lines = new HashMap<>();
    private final int firstLine;

    /** The parser is at the first token of the definition. */
    DefinitionParser(Path file, JsonParser parser, Setting setting, Mistakes mistakes) {
        this.file = file;
        this.parser = parser;
        this.setting = setting;
        this.mistakes = mistakes;
        this.firstLine = line();
    }

    /** Returns a value whose text is the id. After a mistake the parser may be inside the definition. */
    RawValue read() throws IOException, ConfigException {
        JsonNode tree = tree("", 0);
        try {
            if (setting == Setting.SERVICE || setting == Setting.SERVICES) {
                Registration registration = ServiceDefinitions.STRICT.service(tree, this::warn);
                return value(registration.service().id(), registration);
            }
            CheckDefinition definition = ServiceDefinitions.STRICT.check(tree, this::warn);
            return value(definition.check().id(), definition);
        } catch (DefinitionException e) {
            throw mistake(e.field(), e.rule());
        }
    }

    private void warn(DefinitionException ignored) {
        mistakes.warn(mistake(ignored.field(), ignored.rule()).getMessage());
    }

    private RawValue value(String id, Object definition) {
        return new RawValue(setting, setting.key(), file + ", line " + firstLine, List.of(id), Map.of(), definition);
    }

    /** Paths are those of {@link DefinitionException#field}. */
    private JsonNode tree(String path, int depth) throws IOException, ConfigException {
        lines.putIfAbsent(path, line());
        if (parser instanceof YAMLParser yaml && yaml.isCurrentAlias()) {
            throw mistake(path, ConfigFile.NO_ALIAS);
        }
        if (depth > MAX_DEPTH) {
            throw mistake(path, "it is nested deeper than " + MAX_DEPTH);
        }
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(path, depth);
            case START_ARRAY -> {
                ArrayNode list = nodes.arrayNode();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    list.add(tree(path + "[" + list.size() + "]", depth + 1));
                }
                yield list;
            }
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT ->
                nodes.numberNode(ConfigFile.number(parser).doubleValue());
            case VALUE_TRUE, VALUE_FALSE ->
                isWord(path) ? nodes.textNode(parser.getText()) : nodes.booleanNode(parser.getBooleanValue());
            case VALUE_NULL -> nodes.nullNode();
            default -> nodes.textNode(parser.getText());
        };
    }

    /** To YAML, {@code NO} and {@code on} are booleans. Where a text must be, they are texts. */
    private boolean isWord(String path) throws IOException {
        return !parser.getText().matches("(?i)true|false")
                && TEXT_FIELD.matcher(path).find();
    }

    private JsonNode object(String path, int depth) throws IOException, ConfigException {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            if (path.isEmpty() && Format.of(file) == Format.HCL && name.matches("(?i)checks?")) {
                addChecks(object, depth);
                continue;
            }
            String inner = path.isEmpty() ? name : path + "." + name;
            lines.put(inner, line());
            if (object.has(name)) {
                throw mistake(inner, "it is given twice: remove one, or write a list");
            }
            parser.nextToken();
            object.set(name, tree(inner, depth + 1));
        }
        return object;
    }

    /** In HCL, a service has a block for each check. They become the list {@code checks}. */
    private void addChecks(ObjectNode service, int depth) throws IOException, ConfigException {
        ArrayNode checks = service.withArrayProperty("checks");
        lines.putIfAbsent("checks", line());
        if (parser.nextToken() != JsonToken.START_ARRAY) {
            checks.add(tree("checks[" + checks.size() + "]", depth + 1));
            return;
        }
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            checks.add(tree("checks[" + checks.size() + "]", depth + 1));
        }
    }

    private int line() {
        return parser.currentTokenLocation().getLineNr();
    }

    private ConfigException mistake(String field, String rule) {
        String key = setting.key() + (field.isEmpty() ? "" : "." + field);
        return new ConfigException(
                file + ", line " + lines.getOrDefault(field, firstLine) + ", key '" + key + "': " + rule);
    }
}
