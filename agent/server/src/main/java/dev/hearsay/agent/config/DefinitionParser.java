package dev.hearsay.agent.config;

import dev.hearsay.agent.service.CheckDefinition;
import dev.hearsay.agent.service.DefinitionException;
import dev.hearsay.agent.service.ServiceDefinitions;
import dev.hearsay.api.service.Registration;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads one service or check from a configuration file. It remembers each field's line, for the message about a mistake. Used once. */
final class DefinitionParser {
    /** More than any definition needs. */
    private static final int MAX_DEPTH = 16;

    private static final Pattern TEXT_FIELD =
            Pattern.compile("(?i)(^|\\.)((meta|header|tags|args)[.\\[]|(name|notes|body|(service_?|check_?)?id)$)");

    private final Path file;
    private final ConfigTokens tokens;
    private final Setting setting;
    private final Mistakes mistakes;
    private final Map<String, Integer> lines = new HashMap<>();
    private final int firstLine;

    /** The current token is the first of the definition. */
    DefinitionParser(Path file, ConfigTokens tokens, Setting setting, Mistakes mistakes) {
        this.file = file;
        this.tokens = tokens;
        this.setting = setting;
        this.mistakes = mistakes;
        this.firstLine = tokens.line();
    }

    /** Returns a value whose text is the id. After a mistake the current token may be inside the definition. */
    RawValue read() throws ConfigException {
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
    private JsonNode tree(String path, int depth) throws ConfigException {
        lines.putIfAbsent(path, tokens.line());
        if (tokens.isAlias()) {
            throw mistake(path, ConfigFile.NO_ALIAS);
        }
        if (depth > MAX_DEPTH) {
            throw mistake(path, "it is nested deeper than " + MAX_DEPTH);
        }
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (tokens.current()) {
            case START_OBJECT -> object(path, depth);
            case START_ARRAY -> {
                ArrayNode list = nodes.arrayNode();
                while (tokens.next() != JsonToken.END_ARRAY) {
                    list.add(tree(path + "[" + list.size() + "]", depth + 1));
                }
                yield list;
            }
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT ->
                nodes.numberNode(tokens.number().doubleValue());
            case VALUE_TRUE, VALUE_FALSE ->
                isWord(path)
                        ? nodes.stringNode(tokens.text())
                        : nodes.booleanNode(tokens.current() == JsonToken.VALUE_TRUE);
            case VALUE_NULL -> nodes.nullNode();
            default -> nodes.stringNode(tokens.text());
        };
    }

    /** To YAML, {@code NO} and {@code on} are booleans. Where a text must be, they are texts. */
    private boolean isWord(String path) {
        return !tokens.text().matches("(?i)true|false")
                && TEXT_FIELD.matcher(path).find();
    }

    private JsonNode object(String path, int depth) throws ConfigException {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        while (tokens.next() != JsonToken.END_OBJECT) {
            String name = tokens.text();
            if (path.isEmpty() && Format.of(file) == Format.HCL && name.matches("(?i)checks?")) {
                addChecks(object, depth);
                continue;
            }
            String inner = path.isEmpty() ? name : path + "." + name;
            lines.put(inner, tokens.line());
            if (object.has(name)) {
                throw mistake(inner, "it is given twice: remove one, or write a list");
            }
            tokens.next();
            object.set(name, tree(inner, depth + 1));
        }
        return object;
    }

    /** In HCL, a service has a block for each check. They become the list {@code checks}. */
    private void addChecks(ObjectNode service, int depth) throws ConfigException {
        ArrayNode checks = service.withArrayProperty("checks");
        lines.putIfAbsent("checks", tokens.line());
        if (tokens.next() != JsonToken.START_ARRAY) {
            checks.add(tree("checks[" + checks.size() + "]", depth + 1));
            return;
        }
        while (tokens.next() != JsonToken.END_ARRAY) {
            checks.add(tree("checks[" + checks.size() + "]", depth + 1));
        }
    }

    private ConfigException mistake(String field, String rule) {
        String key = setting.key() + (field.isEmpty() ? "" : "." + field);
        return new ConfigException(
                file + ", line " + lines.getOrDefault(field, firstLine) + ", key '" + key + "': " + rule);
    }
}
