package dev.hearsay.seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** A class whose tests run once, but should pass with any seed. Unlike {@link Seeded}, this also serves fields. */
@Tag("seeded")
@ExtendWith(SeedExtension.class)
public interface OneSeed {
    /** Returns the seed at which {@link Seeded} tests begin. */
    default long seed() {
        return RandomSeeds.first();
    }
}
