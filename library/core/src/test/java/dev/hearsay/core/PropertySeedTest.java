package dev.hearsay.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.PerProperty;
import net.jqwik.api.lifecycle.PropertyExecutionResult;

/** Fails if the build no longer installs the hook in {@code tests/seeds}. */
class PropertySeedTest {
    @Property(tries = 1)
    @PerProperty(SeedCheck.class)
    void propertyRunsWithTheSeedOfTheBuild(@ForAll long unused) {}

    static final class SeedCheck implements PerProperty.Lifecycle {
        @Override
        public void after(PropertyExecutionResult result) {
            assertEquals(Optional.of(System.getProperty("property.seed", "1")), result.seed());
        }
    }
}
