package dev.hearsay.api.message;

import static java.util.Objects.requireNonNull;

import java.util.regex.Pattern;

/**
 * A handler throws this, or fails its future with it, to decline a request, such as a bid that is too low. The caller gets
 * the code and the reason in a {@link RefusedException}. A refusal is an answer, so it is neither logged nor counted as a
 * failure. It has no stack trace, and the caller does not learn its subclass. A handler that lets the
 * {@code RefusedException} of another request escape has failed.
 */
public class Refusal extends RuntimeException {
    /** The most characters in a code. */
    public static final int MAX_CODE_CHARS = 64;

    /** The most characters in a reason. */
    public static final int MAX_REASON_CHARS = 1000;

    private static final long serialVersionUID = 1;
    private static final Pattern CODE = Pattern.compile("[A-Za-z0-9_.-]{1," + MAX_CODE_CHARS + "}");

    private final String code;
    private final String reason;

    /**
     * Creates a refusal.
     *
     * @param code for programs, such as {@code too_low}: 1 to {@value #MAX_CODE_CHARS} ASCII letters, digits, '_', '.' or '-'
     * @param reason for people. It may quote input of any length, so it is cut after {@value #MAX_REASON_CHARS} characters
     * @throws IllegalArgumentException for any other code
     */
    public Refusal(String code, String reason) {
        super(null, null, true, false);
        if (!CODE.matcher(requireNonNull(code, "code is null")).matches()) {
            throw new IllegalArgumentException("code is '" + cut(code) + "': must be 1 to " + MAX_CODE_CHARS
                    + " ASCII letters, digits, '_', '.' or '-'");
        }
        this.code = code;
        this.reason = cut(requireNonNull(reason, "reason is null"));
    }

    private static String cut(String text) {
        if (text.length() <= MAX_REASON_CHARS) {
            return text;
        }
        boolean splitsPair = Character.isHighSurrogate(text.charAt(MAX_REASON_CHARS - 1));
        return text.substring(0, splitsPair ? MAX_REASON_CHARS - 1 : MAX_REASON_CHARS);
    }

    /** Returns the code. */
    public final String code() {
        return code;
    }

    /** Returns the reason, as the caller gets it. */
    public final String reason() {
        return reason;
    }

    @Override
    public String getMessage() {
        return code + ": " + reason;
    }
}
