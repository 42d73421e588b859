package dev.hearsay.wire;

import com.google.re2j.Pattern;
import dev.hearsay.core.Bytes;
import dev.hearsay.wire.msgpack.Field;
import dev.hearsay.wire.msgpack.Fields;
import dev.hearsay.wire.msgpack.RawReader;
import dev.hearsay.wire.msgpack.RawWriter;
import dev.hearsay.wire.msgpack.Utf8;
import dev.hearsay.wire.msgpack.ValueSizes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Serf's query filters: a list of names, or a regular expression that a tag must contain. Expressions are RE2's, as in
 * Go, so matching takes linear time whatever the expression.
 *
 * <p>Not thread-safe: it caches the last filters, because they are usually matched against many members.
 */
public final class QueryFilters {
    /** Longest expression, in bytes of UTF-8. */
    public static final int MAX_EXPRESSION_BYTES = 1024;

    /**
     * The limit on the product of all repetition counts in an expression. Each is expanded when it is compiled, so
     * {@code ((a{100}){100}){100}} would take seconds and 100 MB.
     */
    public static final int MAX_REPETITIONS = 1000;

    private static final int NAMES = 0;
    private static final int TAG = 1;

    private List<Bytes> last = List.of();
    private List<Filter> understood = List.of();

    /** One decoded filter. */
    private interface Filter {
        boolean matches(String name, Map<String, String> tags);
    }

    /**
     * Encodes filters as Serf does. Without any, all members match.
     *
     * @param names the members to ask; empty for all
     * @param tags expressions by tag; all must be found
     * @throws IllegalArgumentException if an expression is not valid or too large; the message names it
     */
    public static List<Bytes> encode(List<String> names, Map<String, String> tags) {
        List<Bytes> filters = new ArrayList<>();
        if (!names.isEmpty()) {
            long size = names.stream().mapToLong(ValueSizes::text).sum();
            RawWriter out = RawWriter.forPayload(size);
            out.octet(NAMES);
            out.array(names.size());
            names.forEach(out::text);
            filters.add(out.written());
        }
        for (Map.Entry<String, String> tag : tags.entrySet()) {
            pattern(tag.getValue());
            RawWriter out = RawWriter.forPayload(ValueSizes.text(tag.getKey() + tag.getValue()));
            out.octet(TAG);
            out.map(2);
            out.key(Field.EXPRESSION).text(tag.getValue());
            out.key(Field.TAG).text(tag.getKey());
            filters.add(out.written());
        }
        return List.copyOf(filters);
    }

    /** Returns whether the member matches all filters. A malformed filter matches nobody. Never throws. */
    public boolean match(List<Bytes> filters, String name, Map<String, String> tags) {
        if (!filters.equals(last)) {
            last = filters;
            understood = new ArrayList<>(filters.size());
            for (Bytes filter : filters) {
                understood.add(read(filter));
            }
        }
        for (Filter filter : understood) {
            if (!filter.matches(name, tags)) {
                return false;
            }
        }
        return true;
    }

    private static Filter read(Bytes filter) {
        byte[] bytes = filter.toArray();
        RawReader in = RawReader.afterKind(bytes);
        try {
            if (bytes.length > 0 && bytes[0] == NAMES) {
                Set<String> names = new HashSet<>();
                for (int left = in.array(); left > 0; left--) {
                    String text = in.text(Integer.MAX_VALUE);
                    names.add(text == null ? "" : text);
                }
                return (name, tags) -> names.contains(name);
            }
            if (bytes.length > 0 && bytes[0] == TAG) {
                Fields fields = new Fields(in);
                fields.read(Field.EXPRESSION.bit() | Field.TAG.bit());
                Pattern pattern = pattern(fields.text(Field.EXPRESSION, MAX_EXPRESSION_BYTES));
                String tag = fields.text(Field.TAG, Limits.META_BYTES);
                return (name, tags) ->
                        pattern.matcher(tags.getOrDefault(tag, "")).find();
            }
        } catch (WireException | IllegalArgumentException e) {
            return (name, tags) -> false;
        }
        return (name, tags) -> false;
    }

    /**
     * Compiles an untrusted expression. Its size is bounded, both as written and with all repetitions expanded.
     *
     * @throws IllegalArgumentException if it is not valid or too large, or the application has excluded re2j; the
     *     message names it
     */
    public static Pattern pattern(String expression) {
        if (Utf8.length(expression) > MAX_EXPRESSION_BYTES) {
            throw new IllegalArgumentException("regular expression has " + Utf8.length(expression)
                    + " bytes: must be at most " + MAX_EXPRESSION_BYTES);
        }
        if (repetitions(expression) > MAX_REPETITIONS) {
            throw new IllegalArgumentException("regular expression '" + expression + "' repeats parts too often: the "
                    + "product of all repetitions must be at most " + MAX_REPETITIONS);
        }
        try {
            return Expressions.compile(expression);
        } catch (NoClassDefFoundError e) {
            throw new IllegalArgumentException(
                    "regular expression '" + expression + "' needs a library that is missing: add "
                            + "com.google.re2j:re2j to its dependencies",
                    e);
        } catch (StackOverflowError e) {
            throw new IllegalArgumentException("regular expression '" + expression + "' is nested too deeply", e);
        }
    }

    /** Returns the product of the greatest number in each pair of braces. */
    private static long repetitions(String expression) {
        long product = 1;
        long number = 0;
        long greatest = 0;
        boolean inside = false;
        for (int i = 0; i < expression.length() && product <= MAX_REPETITIONS; i++) {
            char c = expression.charAt(i);
            if (c == '{') {
                inside = true;
                number = 0;
                greatest = 0;
            } else if (inside && c >= '0' && c <= '9') {
                number = Math.min(number * 10 + c - '0', MAX_REPETITIONS + 1);
                greatest = Math.max(greatest, number);
            } else if (inside && c == ',') {
                number = 0;
            } else if (inside) {
                product *= c == '}' ? Math.max(1, greatest) : 1;
                inside = false;
            }
        }
        return product;
    }
}
