package dev.hearsay.sim;

import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that replaying a node's member events gives its member list, apart from incarnations.
 *
 * <p>It keeps no copy of the list. A change of the table opens a debt, and the event with that member settles it. No debt
 * may be open when the node has acted.
 */
final class EventReplay {
    /** A member as the events tell it and as the table has it. Null stands for an unknown member. */
    private record Debt(@Nullable Member told, @Nullable Member listed) {}

    private final Map<String, Debt> debts = new LinkedHashMap<>();

    /** Notes a change of a member in a table. */
    void changed(String name, @Nullable Member before, @Nullable Member after) {
        Debt open = debts.get(name);
        record(name, open == null ? before : open.told, after);
    }

    /** Settles the debt that an event tells of. */
    void emitted(Event event) {
        if (event instanceof Event.MemberEvent about && !debts.isEmpty()) {
            String name = about.member().name();
            Debt open = debts.get(name);
            if (open != null) {
                record(name, event instanceof Event.MemberReaped ? null : about.member(), open.listed);
            }
        }
    }

    /** Describes a change that no event has told, and forgets all. Returns null if there is none. */
    @Nullable String takeUntold() {
        if (debts.isEmpty()) {
            return null;
        }
        Debt debt = debts.values().iterator().next();
        debts.clear();
        return "its events say " + debt.told + ", but it lists " + debt.listed;
    }

    private void record(String name, @Nullable Member told, @Nullable Member listed) {
        if ((told == null && listed == null) || (told != null && listed != null && lookAlike(told, listed))) {
            debts.remove(name);
        } else {
            debts.put(name, new Debt(told, listed));
        }
    }

    private static boolean lookAlike(Member one, Member other) {
        return one.state() == other.state()
                && one.claimed().live() == other.claimed().live()
                && (!one.state().live() || one.leaving() == other.leaving())
                && one.address().equals(other.address())
                && one.meta().equals(other.meta())
                && one.versions().equals(other.versions());
    }
}
