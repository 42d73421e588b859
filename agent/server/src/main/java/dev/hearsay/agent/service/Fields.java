package dev.hearsay.agent.service;

import dev.hearsay.node.text.Durations;
import dev.hearsay.node.text.NearestWord;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The fields of one object in a definition. Names match without regard to letter case and underscores. As in Go, a missing or null field
 * reads as the zero value of its type. Every mistake is a {@link DefinitionException}.
 */
final class Fields {
    private static final int MAX_NAME_LENGTH = 255;

    private final JsonNode object;
    private final String path;
    private final boolean strict;
    private final Consumer<DefinitionException> ignored;
    private final Map<String, String> spellings = new LinkedHashMap<>();

    /** {@code ignored} hears of each field that is valid in Consul and has no effect here. */
    Fields(JsonNode object, String path, boolean strict, Consumer<DefinitionException> ignored) {
        if (!object.isObject() && !object.isMissingNode()) {
            throw new DefinitionException(path, "expected an object, {\"field\": value, ...}");
        }
        this.object = object;
        this.path = path;
        this.strict = strict;
        this.ignored = ignored;
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            String name = field.getKey();
            if (name.length() > MAX_NAME_LENGTH) {
                throw mistake("the name of a field has more than " + MAX_NAME_LENGTH + " characters");
            }
            String other = field.getValue().isNull() ? null : spellings.put(fold(name), name);
            if (other != null && strict) {
                throw mistake(name, "it is the same field as '" + other + "': remove one");
            }
        }
    }

    private static String fold(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }

    /**
     * Refuses or reports the fields that the caller does not read.
     *
     * @param known those that the caller reads
     * @param harmless Consul's fields that have no effect here
     * @param unsupported Consul's fields that change what a definition means, each with advice
     */
    void refuseOthers(List<String> known, List<String> harmless, Map<String, String> unsupported) {
        unsupported.forEach((name, advice) -> {
            if (isSet(name)) {
                throw mistake(name, "it is not supported: " + advice);
            }
        });
        for (String name : harmless) {
            if (isSet(name)) {
                ignore(name, "it has no effect in Hearsay: remove it");
            }
        }
        Set<String> all = Stream.of(known, harmless, unsupported.keySet())
                .flatMap(Collection::stream)
                .map(Fields::fold)
                .collect(Collectors.toSet());
        spellings.forEach((folded, name) -> {
            // A client library sends all the fields that it knows, also those that its user has not set.
            if (!all.contains(folded) && (strict || isSet(name))) {
                String meant = NearestWord.word(name, known);
                throw mistake(name, "there is no such field" + (meant.isEmpty() ? "" : "; is '" + meant + "' meant?"));
            }
        });
    }

    /** Reports a field that has no effect. */
    void ignore(String name, String reason) {
        ignored.accept(mistake(name, reason));
    }

    boolean strict() {
        return strict;
    }

    /** Returns whether no field says anything. Clients send such objects in place of none. */
    boolean isBlank() {
        return spellings.keySet().stream().noneMatch(this::isSet);
    }

    /** Returns whether the field has a value other than the zero value. */
    boolean isSet(String name) {
        return isSet(value(name));
    }

    private static boolean isSet(JsonNode value) {
        if (value.isObject()) {
            // An inner object counts even if it is empty: {"sidecar_service": {}} asks for a proxy.
            return value.properties().stream()
                    .map(Map.Entry::getValue)
                    .anyMatch(inner -> inner.isObject() || isSet(inner));
        }
        return switch (value.getNodeType()) {
            case STRING -> !value.asString().isEmpty();
            case NUMBER -> value.numberValue().doubleValue() != 0;
            case BOOLEAN -> value.asBoolean();
            default -> !value.isEmpty();
        };
    }

    /** Returns whichever of a field's two names is in use. */
    String either(String name, String alias) {
        if (strict && isSet(name) && isSet(alias)) {
            throw mistake(alias, "it is the same field as '" + name + "': remove one");
        }
        return isSet(name) || !isSet(alias) ? name : alias;
    }

    String text(String name) {
        return text(value(name), path(name));
    }

    private static String text(JsonNode value, String path) {
        if (value.isMissingNode() || value.isNull()) {
            return "";
        }
        if (!value.isString()) {
            throw new DefinitionException(path, "expected a text, in quotes");
        }
        return value.asString();
    }

    int number(String name, int missing) {
        JsonNode value = value(name);
        if (value.isMissingNode()) {
            return missing;
        }
        if (value.isString() && value.asString().strip().matches("0|[1-9][0-9]{0,8}")) {
            return Integer.parseInt(value.asString().strip());
        }
        if (!value.canConvertToExactIntegral()) {
            throw mistake(name, "expected a whole number");
        }
        if (!value.canConvertToInt()) {
            throw mistake(name, "the number is out of range");
        }
        return value.intValue();
    }

    boolean flag(String name) {
        JsonNode value = value(name);
        if (!value.isMissingNode() && !value.isBoolean()) {
            throw mistake(name, "expected true or false, without quotes");
        }
        return value.asBoolean();
    }

    Duration time(String name) {
        JsonNode value = value(name);
        if (!isSet(value)) {
            return Duration.ZERO;
        }
        // Go's clients send nanoseconds. A person who writes 10 means something else.
        if (!strict && value.isNumber() && value.asLongOpt().isPresent()) {
            return Duration.ofNanos(value.asLong());
        }
        String text = value.asString("").strip();
        return Durations.isZero(text) ? Duration.ZERO : at(name, () -> Durations.parse(text));
    }

    List<String> texts(String name) {
        return texts(value(name), path(name));
    }

    private static List<String> texts(JsonNode list, String path) {
        if (!list.isMissingNode() && !list.isArray()) {
            throw new DefinitionException(path, "expected a list of texts, as [\"one\", \"two\"]");
        }
        return IntStream.range(0, list.size())
                .mapToObj(i -> text(list.get(i), path + "[" + i + "]"))
                .toList();
    }

    Map<String, String> textsByName(String name) {
        return byName(name, Fields::text);
    }

    /** A single text stands for a list of one. */
    Map<String, List<String>> listsByName(String name) {
        return byName(name, (value, at) -> value.isArray() ? texts(value, at) : List.of(text(value, at)));
    }

    private <T> Map<String, T> byName(String name, BiFunction<JsonNode, String, T> reader) {
        JsonNode pairs = block(name);
        if (!pairs.isObject() && isSet(pairs)) {
            throw mistake(name, "expected texts by name, as {\"key\": \"value\"}");
        }
        Map<String, T> all = new LinkedHashMap<>();
        pairs.properties()
                .forEach(pair ->
                        all.put(pair.getKey(), reader.apply(pair.getValue(), path(name) + "." + pair.getKey())));
        return all;
    }

    Fields object(String name) {
        return new Fields(block(name), path(name), strict, ignored);
    }

    /** Tools that turn HCL into JSON write a block as a list of one object. */
    private JsonNode block(String name) {
        JsonNode value = value(name);
        return value.isArray() && value.size() == 1 && value.get(0).isObject() ? value.get(0) : value;
    }

    /** A single object stands for a list of one. */
    List<Fields> objects(String name) {
        JsonNode list = value(name);
        if (!list.isArray()) {
            return list.isMissingNode() ? List.of() : List.of(object(name));
        }
        return IntStream.range(0, list.size())
                .mapToObj(i -> new Fields(list.get(i), path(name) + "[" + i + "]", strict, ignored))
                .toList();
    }

    /** Makes a value, and blames this field if that breaks a rule. */
    <T> T at(String name, Supplier<T> maker) {
        try {
            return maker.get();
        } catch (DefinitionException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw mistake(name, String.valueOf(e.getMessage()));
        }
    }

    /** Changes a value by this field, if it is present. */
    <T> T apply(T value, String name, BiFunction<T, String, T> change) {
        return value(name).isMissingNode() ? value : at(name, () -> change.apply(value, name));
    }

    DefinitionException mistake(String name, String rule) {
        return new DefinitionException(path(name), rule);
    }

    DefinitionException mistake(String rule) {
        return new DefinitionException(path, rule);
    }

    private JsonNode value(String name) {
        String spelling = spellings.get(fold(name));
        return spelling == null ? MissingNode.getInstance() : object.get(spelling);
    }

    private String path(String name) {
        return (path.isEmpty() ? "" : path + ".") + spellings.getOrDefault(fold(name), name);
    }
}
