package dev.hearsay.agent.config;

import java.math.BigInteger;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.events.StreamEndEvent;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.io.ContentReference;
import tools.jackson.core.util.SimpleStreamReadContext;

/**
 * The tokens of YAML 1.1, in which {@code yes} and {@code off} are booleans, and {@code 0x10} and {@code 1_000} are
 * numbers. Jackson's own module reads YAML 1.2, where they are texts, and would bring a second parser beside SnakeYAML.
 */
final class YamlTokens implements ConfigTokens {
    private final Resolver resolver = new Resolver();
    private final Parser parser;
    private SimpleStreamReadContext context = SimpleStreamReadContext.createRootContext(null);
    private Event event;
    private JsonToken token = JsonToken.NOT_AVAILABLE;

    YamlTokens(String text) {
        parser = new ParserImpl(new StreamReader(text), new LoaderOptions());
        event = parser.getEvent();
    }

    @Override
    public @Nullable JsonToken next() {
        boolean wantsKey = context.inObject() && token != JsonToken.PROPERTY_NAME;
        do {
            event = read();
        } while (event.is(Event.ID.DocumentStart) || event.is(Event.ID.DocumentEnd));
        if (event instanceof StreamEndEvent) {
            return null;
        }
        token = switch (event) {
            case CollectionEndEvent _ -> {
                context = context.clearAndGetParent();
                yield event.is(Event.ID.MappingEnd) ? JsonToken.END_OBJECT : JsonToken.END_ARRAY;
            }
            case ScalarEvent key
            when wantsKey -> {
                context.setCurrentName(key.getValue());
                yield JsonToken.PROPERTY_NAME;
            }
            case Event _ when wantsKey -> throw malformed("expected a key, but found an alias, a list or an object");
            case MappingStartEvent _ -> {
                context = context.createChildObjectContext(0, 0);
                yield JsonToken.START_OBJECT;
            }
            case SequenceStartEvent _ -> {
                context = context.createChildArrayContext(0, 0);
                yield JsonToken.START_ARRAY;
            }
            case ScalarEvent value -> type(value);
            default -> JsonToken.VALUE_STRING; // An alias.
        };
        StreamReadConstraints.defaults().validateNestingDepth(depth());
        return token;
    }

    private Event read() {
        try {
            return parser.getEvent();
        } catch (MarkedYAMLException e) {
            // Its message has the problem on the second line, or on the fifth.
            Mark begun = e.getContextMark();
            String during = e.getContext() == null ? "" : e.getContext();
            String from = during.isEmpty() || begun == null ? "" : " that begins on line " + (begun.getLine() + 1);
            throw malformed(during + from + (during.isEmpty() ? "" : ": ") + e.getProblem());
        } catch (YAMLException | NumberFormatException e) {
            throw malformed(String.valueOf(e.getMessage()));
        }
    }

    private JsonToken type(ScalarEvent value) {
        String text = value.getValue();
        String tag = value.getTag() == null || value.getTag().equals("!")
                ? resolver.resolve(NodeId.scalar, text, value.getImplicit().canOmitTagInPlainScalar())
                        .getValue()
                : value.getTag();
        return switch (tag) {
            case Tag.PREFIX + "bool" ->
                text.matches("(?i)y|yes|on|true")
                        ? JsonToken.VALUE_TRUE
                        : text.matches("(?i)n|no|off|false") ? JsonToken.VALUE_FALSE : JsonToken.VALUE_STRING;
            // YAML would also take the address 1:53 for a number, in base 60.
            case Tag.PREFIX + "int" ->
                text.matches("[-+]?(\\d[\\d_]*|0x[\\p{XDigit}_]+|0b[01_]+)")
                        ? JsonToken.VALUE_NUMBER_INT
                        : JsonToken.VALUE_STRING;
            case Tag.PREFIX + "float" -> JsonToken.VALUE_NUMBER_FLOAT;
            case Tag.PREFIX + "null" -> JsonToken.VALUE_NULL;
            case Tag.PREFIX + "binary" -> JsonToken.VALUE_EMBEDDED_OBJECT;
            default -> JsonToken.VALUE_STRING;
        };
    }

    @Override
    public JsonToken current() {
        return token;
    }

    @Override
    public String text() {
        return switch (event) {
            case ScalarEvent scalar -> scalar.getValue();
            case AliasEvent alias -> alias.getAnchor();
            default -> token.asString();
        };
    }

    /** Leading zeros do not make a number octal. */
    @Override
    public Number number() {
        String digits = text().replace("_", "");
        try {
            if (token == JsonToken.VALUE_NUMBER_FLOAT) {
                return Double.valueOf(digits);
            }
            int radix = digits.contains("x") ? 16 : digits.contains("b") ? 2 : 10;
            return new BigInteger(digits.replaceFirst("0[xb]", ""), radix);
        } catch (NumberFormatException e) {
            throw malformed("Malformed numeric value '" + text() + "'");
        }
    }

    @Override
    public @Nullable String key() {
        return (token.isStructStart() ? context.getParent() : context).currentName();
    }

    @Override
    public int line() {
        return event.getStartMark().getLine() + 1;
    }

    @Override
    public int depth() {
        return context.getNestingDepth();
    }

    @Override
    public boolean isAlias() {
        return event instanceof AliasEvent;
    }

    /** The error's line is the one on which the last token ends. */
    private StreamReadException malformed(String cause) {
        int line = event.getEndMark().getLine() + 1;
        return new StreamReadException(null, cause, new TokenStreamLocation(ContentReference.unknown(), -1, line, -1));
    }
}
