package dev.hearsay.agent.access;

/** A valid token does not allow the request. Both HTTP interfaces answer 403. */
public final class Forbidden extends RuntimeException {
    private static final long serialVersionUID = 1;

    Forbidden(Token token, String why) {
        super("the token '" + token.name() + "' " + why, null, false, false);
    }
}
