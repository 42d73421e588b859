package dev.hearsay.seeds;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test whose claim holds for any seed. With a {@code long} parameter, it runs once for each seed. With a
 * {@link RandomSeeds} parameter, it gets all seeds at once, and may also be a {@code ParameterizedTest}.
 *
 * <pre>{@code
 * @Seeded(20)
 * void survivesASplit(long seed) { ... }
 *
 * @Seeded(5)
 * @ParameterizedTest
 * @ValueSource(ints = {3, 12})
 * void survivesACrash(int members, RandomSeeds seeds) {
 *     for (long seed : seeds) { ... }
 * }
 * }</pre>
 *
 * <p>The seeds are consecutive, so that {@code seed % 2} alternates. They begin at 1, unless exploration moves them.
 *
 * <ul>
 *   <li>{@code -Dproperty.seed=N} begins at N, and is also the seed of property tests.
 *   <li>{@code -Dhearsay.seeds=2000} runs ten times the {@linkplain #full full count}, for which 200 stands.
 *   <li>{@code -Dhearsay.seed=N} runs only N.
 *   <li>{@code -Dgroups=seeded} selects these tests, and those with {@link OneSeed}.
 * </ul>
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Tag("seeded")
@ExtendWith(SeedExtension.class)
public @interface Seeded {
    /** The number of seeds. Scaling never goes below it, so a test may judge a median. */
    int value() default 1;

    /** The number of seeds under {@code -Pfull}, if that is larger. */
    int full() default 0;

    /** Seeds that once showed a fault. They run beside the others, wherever those begin. */
    long[] always() default {};
}
