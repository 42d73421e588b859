package dev.hearsay.node.feature;

/**
 * Something that keeps a member from becoming ready, and may need an operator.
 *
 * @param summary has no addresses, so that a probe without a token may show it
 */
public record Obstacle(String summary, String detail, String remedy, Cause cause) {
    /** What the member has learned about its cluster. */
    public enum Cause {
        /** A seed or DNS does not answer, as may happen while hosts return from an outage. */
        NO_ANSWER,
        /** A cluster runs, and refuses the member's key, certificate, transport or settings. */
        REFUSAL,
        /** A cluster runs, but the member's name is taken, or the member has no room for the shared state. */
        MISFIT
    }

    /** Returns summary and detail, for people. */
    public String reason() {
        return summary + " (" + detail + ")";
    }
}
