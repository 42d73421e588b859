package dev.hearsay.core.dissemination;

import dev.hearsay.core.Message;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One message being spread, and how often it has been sent. A link in the list of its tier. */
final class Update {
    /** What an update carries. */
    enum Kind {
        NEWS,
        VACANCY,
        INTENT,
        EVENT,
        QUERY,
        USER
    }

    /**
     * What an update is about, such as a member's name. A newer update with the same subject replaces it, unless
     * {@code about} is null.
     */
    record Subject(Kind kind, @Nullable String about) {
        // Written out, because linking a record's own methods costs a new JVM dozens of generated classes.
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Subject that && kind == that.kind && Objects.equals(about, that.about);
        }

        @Override
        public int hashCode() {
            return 31 * kind.ordinal() + Objects.hashCode(about);
        }
    }

    final Subject subject;
    final Message message;
    final int bytes;

    /** Whether it is sent only as often as in the smallest cluster. */
    final boolean brief;

    int transmits;

    @Nullable Update newer;

    @Nullable Update older;

    Update(Subject subject, Message message, int bytes, boolean brief) {
        this.subject = subject;
        this.message = message;
        this.bytes = bytes;
        this.brief = brief;
    }

    /** The updates that have been sent equally often, newest first. */
    static final class Tier {
        @Nullable Update newest;

        @Nullable Update oldest;

        void add(Update update) {
            update.newer = null;
            update.older = newest;
            if (newest != null) {
                newest.newer = update;
            } else {
                oldest = update;
            }
            newest = update;
        }

        void remove(Update update) {
            if (update.newer != null) {
                update.newer.older = update.older;
            } else {
                newest = update.older;
            }
            if (update.older != null) {
                update.older.newer = update.newer;
            } else {
                oldest = update.newer;
            }
            update.newer = null;
            update.older = null;
        }
    }
}
