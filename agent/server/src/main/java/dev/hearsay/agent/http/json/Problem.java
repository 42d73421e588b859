package dev.hearsay.agent.http.json;

import dev.hearsay.agent.access.Forbidden;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Why a request is refused; the client is told as {@code {"error": {...}}}.
 */
public final class Problem extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String code;
    private final @Nullable String field;
    private int retryAfterSeconds;

    /**
     * A refusal.
     *
     * @param status of HTTP
     * @param code a word for programs, in lower case with underscores
     * @param message for a person: what was wrong, where, and what to do
     * @param field the field or parameter that was wrong, if it was one
     */
    public Problem(int status, String code, String message, @Nullable String field) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
        this.field = field;
    }

    /** Makes one that is about no single field. */
    public Problem(int status, String code, String message) {
        this(status, code, message, null);
    }

    /** Makes one with the message of a failure. */
    public Problem(int status, String code, Throwable cause) {
        this(status, code, String.valueOf(cause.getMessage()));
    }

    /** Refuses an upload, and says that it has had no effect. */
    public static Problem unchanged(int status, String code, @Nullable String cause) {
        return new Problem(status, code, cause + ". Nothing was changed");
    }

    /** Returns a 400 for a field or a parameter. */
    public static Problem invalid(String field, String rule) {
        return new Problem(400, "invalid_field", field + ": " + rule, field);
    }

    /** Returns what the parser makes of a field. The message of its {@link IllegalArgumentException} is the broken rule. */
    public static <T> T parse(String field, Supplier<T> parser) throws Problem {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw invalid(field, String.valueOf(e.getMessage()));
        }
    }

    /** Sets after how many seconds the client should retry. */
    public Problem retryAfter(int seconds) {
        retryAfterSeconds = seconds;
        return this;
    }

    /** Returns after how many seconds the client should retry; 0 if that is unknown. */
    public int retryAfterSeconds() {
        return retryAfterSeconds;
    }

    public int status() {
        return status;
    }

    public String code() {
        return code;
    }

    /** Returns the body that the client gets. */
    public ErrorBody body() {
        return new ErrorBody(new ErrorBody.Details(status, code, String.valueOf(getMessage()), field));
    }

    /**
     * What every refusal looks like.
     *
     * @param error why
     */
    public record ErrorBody(@Field("Why") Details error) {
        /** The parts of a refusal; see {@link Problem}. */
        record Details(
                @Field("The status of HTTP") int status,
                @Field("A word for programs") String code,

                @Field("What was wrong, where, and what to do")
                String message,

                @Field(value = "The field or parameter that was wrong, if it was one", optional = true) @Nullable String field) {}
    }

    /** Returns the refusal of a token that does not allow the request. */
    public static Problem forbidden(Forbidden cause) {
        return new Problem(403, "forbidden", String.valueOf(cause.getMessage()));
    }
}
