package dev.hearsay.core.state;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Keeps the last {@value #KEPT} entries that failed a check, for a person to look at. Such entries are counted, but
 * neither merged nor passed on, so a flipped bit does not spread.
 */
public final class Quarantine {
    /** How many entries are kept. Beyond that, the oldest is dropped. */
    public static final int KEPT = 64;

    /** What is wrong with an entry. */
    public enum Reason {
        /** Its hash does not match its content: it was damaged in transit or in a member's memory. */
        CORRUPT("does not fit its checksum"),
        /** It breaks a rule of its kind. */
        INVALID("breaks a rule of its kind");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        /** Returns the reason in a few words. */
        public String text() {
            return text;
        }
    }

    /** An entry, and what is wrong with it. */
    public record Quarantined(Entry entry, Reason reason) {}

    private final Deque<Quarantined> kept = new ArrayDeque<>();

    Quarantine() {}

    public Quarantined add(Entry entry, Reason reason) {
        if (kept.size() == KEPT) {
            kept.removeFirst();
        }
        Quarantined added = new Quarantined(entry, reason);
        kept.addLast(added);
        return added;
    }

    /** Returns the kept entries, the oldest first. */
    public List<Quarantined> kept() {
        return List.copyOf(kept);
    }
}
