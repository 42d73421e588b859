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
        if (message instanceof LeaseMessage.Propose m) {
            return m.renews()
                    ? "RENEW " + m.name() + attempt(m.attempt())
                    : "PROPOSE " + m.name() + attempt(m.attempt()) + " with " + token(m.token());
        } else if (message instanceof LeaseMessage.Vote m) {
            return m.verdict()
                    + attempt(m.attempt())
                    + (m.waitNanos() > 0 ? " for up to " + (m.waitNanos() / Time.SECOND + 1) + " s" : "");
        } else if (message instanceof LeaseMessage.Release m) {
            return "RELEASE " + m.name() + attempt(m.attempt());
        } else if (message instanceof LeaseMessage.Freed m) {
            return "FREED " + m.name();
        } else if (message instanceof LeaseMessage.Turn m) {
            return "TURN " + m.name();
        } else if (message instanceof LeaseMessage.Want m) {
            return "WANTS " + m.names() + attempt(m.id());
        } else if (message instanceof LeaseMessage.Survey) {
            return "SURVEY";
        } else if (message instanceof LeaseMessage.Report m) {
            return "REPORT " + m.verdict();
        } else if (message instanceof LeaseMessage.Ask m) {
            return "ASK " + m.names() + attempt(m.attempt());
        } else if (message instanceof LeaseMessage.Answer m) {
            return m.verdict() + attempt(m.attempt());
        } else if (message instanceof LeaseMessage.Held m) {
            return "HOLDS " + m.names() + attempt(m.attempt()) + " with " + token(m.token());
        } else if (message instanceof LeaseMessage.Drop m) {
            return "DROP" + attempt(m.attempt());
        } else if (message instanceof LeaseMessage.Sync m) {
            return "SYNC " + m.claims().stream().map(LeaseMessage.Held::names).toList();
        }
        return String.valueOf(message);
    }

    private String attempt(long attempt) {
        return " #" + attempts.computeIfAbsent(attempt, unused -> attempts.size() + 1);
    }

    /** Numbers the tokens in the order in which they appear. */
    public String token(long token) {
        return "t" + tokens.computeIfAbsent(token, unused -> tokens.size() + 1);
    }
}
