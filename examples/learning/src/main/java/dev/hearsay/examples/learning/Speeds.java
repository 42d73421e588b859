package dev.hearsay.examples.learning;

/** How fast the members train. */
public enum Speeds {
    EQUAL,
    /** Each member is a little slower than the one before, and the last takes a fifth longer than the first. */
    WITHIN_A_FIFTH,
    /** The last member takes twice as long as the others. */
    ONE_AT_HALF,
    /** The first member takes twelve times as long, as with {@link Shares#ONE_LARGE} on equal machines. */
    FIRST_AT_A_TWELFTH;

    /** Returns how long a member's step takes, as a multiple of the fastest member's. */
    double slowness(int member, int members) {
        return switch (this) {
            case EQUAL -> 1;
            case WITHIN_A_FIFTH -> 1 + 0.2 * member / (members - 1);
            case ONE_AT_HALF -> member == members - 1 ? 2 : 1;
            case FIRST_AT_A_TWELFTH -> member == 0 ? 12 : 1;
        };
    }
}
