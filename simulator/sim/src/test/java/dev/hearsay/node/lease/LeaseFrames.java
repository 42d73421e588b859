package dev.hearsay.node.lease;

import java.util.HashMap;
import java.util.Map;

/** Puts the messages of leases and claims into words, for one transcript. Attempts and tokens get small numbers. */
public final class LeaseFrames {
    private final Map<Long, Integer> attempts = new HashMap<>();
    private final Map<Long, Integer> tokens = new HashMap<>();

    /** Returns, for example, {@code PROPOSE job #1 with t2}. */
    public String describe(byte[] body) {
        LeaseMessage message = LeaseCodec.decode(body).unmarked();
        return switch (message) {
            case LeaseMessage.Propose m ->
                m.renews()
                        ? "RENEW " + m.name() + attempt(m.attempt())
                        : "PROPOSE " + m.name() + attempt(m.attempt()) + " with " + token(m.token());
            case LeaseMessage.Vote m ->
                m.verdict()
                        + attempt(m.attempt())
                        + (m.waitNanos() > 0 ? " for up to " + (m.waitNanos() / Time.SECOND + 1) + " s" : "");
            case LeaseMessage.Release m -> "RELEASE " + m.name() + attempt(m.attempt());
            case LeaseMessage.Freed m -> "FREED " + m.name();
            case LeaseMessage.Turn m -> "TURN " + m.name();
            case LeaseMessage.Want m -> "WANTS " + m.names() + attempt(m.id());
            case LeaseMessage.Survey _ -> "SURVEY";
            case LeaseMessage.Report m -> "REPORT " + m.verdict();
            case LeaseMessage.Ask m -> "ASK " + m.names() + attempt(m.attempt());
            case LeaseMessage.Answer m -> m.verdict() + attempt(m.attempt());
            case LeaseMessage.Held m -> "HOLDS " + m.names() + attempt(m.attempt()) + " with " + token(m.token());
            case LeaseMessage.Drop m -> "DROP" + attempt(m.attempt());
            case LeaseMessage.Sync m ->
                "SYNC " + m.claims().stream().map(LeaseMessage.Held::names).toList();
            default -> String.valueOf(message);
        };
    }

    private String attempt(long attempt) {
        return " #" + attempts.computeIfAbsent(attempt, _ -> attempts.size() + 1);
    }

    /** Numbers the tokens in the order in which they appear. */
    public String token(long token) {
        return "t" + tokens.computeIfAbsent(token, _ -> tokens.size() + 1);
    }
}
