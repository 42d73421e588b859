package dev.hearsay.agent.consul.filter;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Parses a filter by recursive descent.
 *
 * <pre>
 * or    = and {"or" and}
 * and   = term {"and" term}
 * term  = "not" term | "(" or ")" | match
 * match = selector ("==" | "!=" | ["not"] "contains" | ["not"] "matches") value
 *       | value ["not"] "in" selector | selector "is" ["not"] "empty"
 * </pre>
 */
public final class FilterParser {
    /** The deepest nesting of parentheses and {@code not}. A guess, far below what the stack holds. */
    static final int MAX_DEPTH = 32;

    private final Tokens tokens;
    private final Class<?> type;

    private FilterParser(String text, Class<?> type) {
        this.tokens = new Tokens(text);
        this.type = type;
    }

    /**
     * Returns the test for records of this type. A blank filter accepts all.
     *
     * @throws IllegalArgumentException if the filter is malformed or does not fit the type
     */
    public static <T> Predicate<T> parse(String text, Class<T> type) {
        if (text.isBlank()) {
            return any -> true;
        }
        FilterParser parser = new FilterParser(text, type);
        Predicate<Object> filter = parser.or(0);
        if (!parser.tokens.atEnd()) {
            throw parser.tokens.expected("and, or, or the end");
        }
        return filter::test;
    }

    private Predicate<Object> or(int depth) {
        List<Predicate<Object>> terms = separated("or", () -> and(depth));
        return value -> terms.stream().anyMatch(term -> term.test(value));
    }

    private Predicate<Object> and(int depth) {
        List<Predicate<Object>> terms = separated("and", () -> term(depth));
        return value -> terms.stream().allMatch(term -> term.test(value));
    }

    private List<Predicate<Object>> separated(String keyword, Supplier<Predicate<Object>> next) {
        List<Predicate<Object>> terms = new ArrayList<>();
        do {
            terms.add(next.get());
        } while (tokens.take(keyword));
        return terms;
    }

    private Predicate<Object> term(int depth) {
        if (depth > MAX_DEPTH) {
            throw tokens.expected("at most " + MAX_DEPTH + " levels of nesting");
        }
        if (tokens.take("not")) {
            return term(depth + 1).negate();
        }
        if (tokens.take("(")) {
            Predicate<Object> inner = or(depth + 1);
            tokens.expect(")");
            return inner;
        }
        return match();
    }

    private Predicate<Object> match() {
        List<String> left = tokens.operand();
        boolean unequal = tokens.take("!=");
        if (unequal || tokens.take("==")) {
            return test(left, unequal, selector -> selector.equalTo(value()));
        }
        boolean is = tokens.take("is");
        boolean negated = tokens.take("not");
        if (is) {
            tokens.expect("empty");
            return test(left, negated, Selector::empty);
        }
        if (tokens.take("in")) {
            return test(tokens.operand(), negated, selector -> selector.containing(String.join(".", left)));
        }
        if (tokens.take("contains")) {
            return test(left, negated, selector -> selector.containing(value()));
        }
        if (tokens.take("matches")) {
            return test(left, negated, selector -> selector.matching(value()));
        }
        throw tokens.expected("==, !=, in, contains, matches or is empty");
    }

    /** As in Consul, {@code Checks.Status != passing} holds if any check is not passing. */
    private Predicate<Object> test(List<String> path, boolean negated, Function<Selector, Predicate<Object>> operator) {
        Selector selector = new Selector(type, path);
        Predicate<Object> test = operator.apply(selector);
        return selector.any(negated ? test.negate() : test);
    }

    private String value() {
        return String.join(".", tokens.operand());
    }
}
