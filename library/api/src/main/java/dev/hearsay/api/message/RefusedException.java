package dev.hearsay.api.message;

/**
 * The handler declined the request with a {@link Refusal}. A handler that lets this exception of another request escape
 * has failed. To pass the refusal on, it throws a {@code Refusal} of its own.
 */
public final class RefusedException extends HandlerFailedException {
    private static final long serialVersionUID = 1;

    private final String code;
    private final String reason;

    /** Creates the exception for a refusal by the named member. */
    public RefusedException(String member, Refusal refusal) {
        super(member, "'" + member + "' refused the request with " + refusal.code() + ": " + refusal.reason());
        this.code = refusal.code();
        this.reason = refusal.reason();
    }

    /** Returns the handler's code, such as {@code too_low}. */
    public String code() {
        return code;
    }

    /** Returns the handler's text for people. Unlike {@link #getMessage}, it has neither the member nor the code. */
    public String reason() {
        return reason;
    }
}
