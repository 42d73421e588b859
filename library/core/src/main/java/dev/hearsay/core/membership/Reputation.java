package dev.hearsay.core.membership;

import dev.hearsay.core.Config;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks how reliable each member's accusations are. A member with a bad network accuses everybody, and the whole
 * cluster would have to refute.
 *
 * <p>A lone accuser that is refuted was wrong. The accusers of a member that is given up were right. A member that has
 * been wrong about {@value #WRONG_ABOUT} different members, and not right as often, is ignored until that has faded.
 * Being wrong about the same member counts once, because an honest neighbour of a flapping member is refuted again and
 * again.
 *
 * <p>Bounded: one entry a member.
 */
final class Reputation {
    /** An accuser is ignored once it is wrong about this many members within about a half-life. A guess. */
    static final int WRONG_ABOUT = 3;

    private static final int ONE = 1000;

    /** Slightly below the full sum, as the first mistake has faded a little when the last is added. */
    private static final int NOT_CREDIBLE = WRONG_ABOUT * ONE - ONE / 2;

    private final long halfLifeNanos;
    private final Map<String, Accuser> accusers = new LinkedHashMap<>();

    /** What is known of one accuser. */
    private static final class Accuser {
        final DecayingSum wrong;
        final DecayingSum right;
        final List<String> wrongAbout = new ArrayList<>(WRONG_ABOUT);

        Accuser(long halfLifeNanos) {
            wrong = new DecayingSum(halfLifeNanos, WRONG_ABOUT * ONE);
            right = new DecayingSum(halfLifeNanos, WRONG_ABOUT * ONE);
        }
    }

    Reputation(Config config) {
        this.halfLifeNanos = Math.max(1, config.flapHalfLifeNanos());
    }

    /** Returns whether that member's accusations count. */
    boolean credible(String name, long now) {
        Accuser accuser = accusers.get(name);
        return accuser == null
                || accuser.wrong.value(now) < NOT_CREDIBLE
                || accuser.wrong.value(now) <= accuser.right.value(now);
    }

    /** Records that it was the lone accuser of a member that refuted. */
    void wrong(String name, String accused, long now) {
        Accuser accuser = accusers.computeIfAbsent(name, any -> new Accuser(halfLifeNanos));
        if (accuser.wrong.value(now) < ONE / 2) {
            accuser.wrongAbout.clear();
        }
        if (!accuser.wrongAbout.contains(accused)) {
            if (accuser.wrongAbout.size() == WRONG_ABOUT) {
                accuser.wrongAbout.remove(0);
            }
            accuser.wrongAbout.add(accused);
            accuser.wrong.add(ONE, now);
        }
    }

    /** Undoes {@link #wrong}, because the member had restarted rather than refuted. */
    void notWrong(String name, String accused) {
        Accuser accuser = accusers.get(name);
        if (accuser != null && accuser.wrongAbout.remove(accused)) {
            accuser.wrong.takeBack(ONE);
        }
    }

    /** Records that it accused a member that was then given up. This matters only for accusers that have been wrong. */
    void right(String name, long now) {
        Accuser accuser = accusers.get(name);
        if (accuser != null) {
            accuser.right.add(ONE, now);
        }
    }

    /** Forgets accusers whose mistakes have faded. */
    void sweep(long now) {
        accusers.values().removeIf(accuser -> accuser.wrong.value(now) < ONE / 8);
    }

    /** Forgets a member. */
    void forgotten(String name) {
        accusers.remove(name);
    }
}
