package dev.hearsay.experiment.survivable;

import dev.hearsay.experiment.Dice;

/** Makes the applications' own code throw now and then. */
final class Bugs {
    private final Dice dice;
    private int percent;

    /** Marks what an application throws on purpose. */
    interface Planned {}

    /** A bug, or a failed call to the database. */
    static final class Failure extends RuntimeException implements Planned {
        private static final long serialVersionUID = 1;

        Failure(String message) {
            super(message, null, false, false);
        }
    }

    /** Stands for a missing class or a failed assertion, which a catch of {@code Exception} misses. */
    private static final class Defect extends Error implements Planned {
        private static final long serialVersionUID = 1;

        Defect(String message) {
            super(message, null, false, false);
        }
    }

    Bugs(long seed) {
        this.dice = new Dice(seed);
    }

    static boolean isPlanned(Throwable thrown) {
        return thrown instanceof Planned || (thrown.getCause() != null && isPlanned(thrown.getCause()));
    }

    /** Sets the share of the calls that throw from now on. */
    void setPercent(int share) {
        percent = share;
    }

    void maybeThrow(String where) {
        maybeThrow(where, () -> {});
    }

    /** Runs the action just before it throws. */
    void maybeThrow(String where, Runnable before) {
        if (percent > 0 && dice.chance(percent)) {
            before.run();
            if (dice.chance(25)) {
                throw new Defect("a defect in " + where);
            }
            throw new Failure("a bug in " + where);
        }
    }
}
