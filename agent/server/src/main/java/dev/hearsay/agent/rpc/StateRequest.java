package dev.hearsay.agent.rpc;

import dev.hearsay.agent.http.json.JsonBytes;
import dev.hearsay.agent.remote.Confirm;
import dev.hearsay.api.StateType;
import dev.hearsay.core.Bytes;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request about shared state. Unlike in Serf, fields are checked: a value of the wrong type is an error that names
 * field and rule, not a zero. Missing or nil fields have the defaults that the methods state, and unknown ones are
 * ignored.
 */
final class StateRequest {
    private static final String TYPES =
            Arrays.stream(StateType.values()).map(StateType::text).collect(Collectors.joining(", "));

    private final RpcMap body;

    /** What {@code state-write} can do. */
    enum Operation {
        FACT_PUT(StateType.FACT),
        FACT_DELETE(StateType.FACT),
        MAP_PUT(StateType.MAP),
        MAP_DELETE(StateType.MAP),
        SET_ADD(StateType.SET),
        SET_REMOVE(StateType.SET),
        COUNTER_ADD(StateType.COUNTER),
        REGISTER_SET(StateType.REGISTER),
        REGISTER_CLEAR(StateType.REGISTER),
        MAP_CLEAR(StateType.MAP),
        SET_CLEAR(StateType.SET),
        COUNTER_CLEAR(StateType.COUNTER);

        private final StateType type;

        Operation(StateType type) {
            this.type = type;
        }

        StateType type() {
            return type;
        }

        /** Returns whether it takes something out. */
        boolean removes() {
            return this == FACT_DELETE || this == MAP_DELETE || this == SET_REMOVE;
        }

        /** Returns whether it deletes a whole collection. */
        boolean clears() {
            return this == MAP_CLEAR || this == SET_CLEAR || this == COUNTER_CLEAR || this == REGISTER_CLEAR;
        }

        private String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    StateRequest(RpcMap body) {
        this.body = body;
    }

    /** Reads the field {@code Operation}, which must be there. */
    Operation operation() {
        String text = neededText("Operation");
        for (Operation operation : Operation.values()) {
            if (operation.text().equals(text)) {
                return operation;
            }
        }
        String all = Stream.of(Operation.values()).map(Operation::text).collect(Collectors.joining(", "));
        throw invalid("Operation", "'" + shown(text) + "' is none of " + all);
    }

    /** Reads the field {@code Type}; null if it is missing. */
    @Nullable StateType type() {
        String text = text("Type");
        for (StateType type : StateType.values()) {
            if (type.text().equals(text)) {
                return type;
            }
        }
        if (!text.isEmpty()) {
            throw invalid("Type", "'" + shown(text) + "' is none of " + TYPES);
        }
        return null;
    }

    /** Reads the field {@code Type}, which must be there. */
    StateType neededType() {
        StateType type = type();
        if (type == null) {
            throw invalid("Type", "must be given: " + TYPES);
        }
        return type;
    }

    /** Reads a text that must be there. */
    String neededText(String name) {
        String text = text(name);
        if (text.isEmpty()) {
            throw invalid(name, "must be given");
        }
        return text;
    }

    /** Reads a text; empty if it is missing. */
    String text(String name) {
        String text = JsonBytes.text(Bytes.of(bytes(name)));
        if (text == null) {
            throw invalid(name, "must be text in UTF-8");
        }
        return text;
    }

    /** Reads the field {@code Key} of a fact, which must be there. */
    Bytes neededKey() {
        Bytes key = Bytes.of(bytes("Key"));
        if (key.length() == 0) {
            throw invalid("Key", "must be given");
        }
        return key;
    }

    /** Reads bytes; none if they are missing. */
    byte[] bytes(String name) {
        Object value = body.raw(name);
        if (value != null && !(value instanceof byte[])) {
            throw invalid(name, "must be text or bytes");
        }
        return body.bytes(name);
    }

    /** Reads a whole number; 0 if it is missing. */
    long number(String name) {
        Object value = body.raw(name);
        if (value != null && !(value instanceof Long)) {
            throw invalid(name, "must be a whole number");
        }
        return body.number(name);
    }

    /**
     * Reads the field {@code TimeToLive}, in nanoseconds; zero, for no expiry, if it is missing. Less than a
     * millisecond counts as one.
     */
    Duration timeToLive() {
        long nanos = number("TimeToLive");
        if (nanos < 0) {
            throw invalid("TimeToLive", nanos + " ns must be 0, for ever, or more");
        }
        return nanos == 0 ? Duration.ZERO : Duration.ofMillis(Math.max(1, nanos / 1_000_000));
    }

    /** Reads the fields {@code Confirm}, a text, and {@code ConfirmTimeout}, in nanoseconds. Both may be missing. */
    Confirm confirm() {
        String members = text("Confirm");
        long nanos = number("ConfirmTimeout");
        Confirm confirm = members.isEmpty() ? Confirm.AUTO : parsed("Confirm", () -> Confirm.parse(members));
        return nanos == 0 ? confirm : parsed("ConfirmTimeout", () -> confirm.within(Duration.ofNanos(nanos)));
    }

    private static <T> T parsed(String field, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw invalid(field, String.valueOf(e.getMessage()));
        }
    }

    /** Shortens a text for an error message. */
    private static String shown(String text) {
        return text.length() > 64 ? text.substring(0, 64) + "..." : text;
    }

    /** Names a field that is missing or wrong, and the rule. */
    static IllegalArgumentException invalid(String field, String rule) {
        return new IllegalArgumentException(field + ": " + rule);
    }
}
