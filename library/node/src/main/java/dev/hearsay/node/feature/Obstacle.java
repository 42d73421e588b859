package dev.hearsay.node.feature;

/**
 * Something that keeps a member from becoming ready, and may need an operator.
 *
 * @param summary has no addresses, so that a probe without a token may show it
 * @param refusal whether the cluster has refused the member
 */
public record Obstacle(String summary, String detail, String remedy, boolean refusal) {
    /** Returns summary and detail, for people. */
    public String reason() {
        return summary + " (" + detail + ")";
    }
}
