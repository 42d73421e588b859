package dev.hearsay.cache;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.CaffeineSpec;
import java.util.List;

/** Reads Caffeine's specs, and refuses the options that a {@link ClusterCache} cannot honour. */
final class CacheSpec {
    private static final List<String> UNSUPPORTED =
            List.of("weakKeys", "weakValues", "maximumWeight", "refreshAfterWrite");

    private CacheSpec() {}

    static CaffeineSpec parse(String spec) {
        requireNonNull(spec, "spec is null");
        for (String option : UNSUPPORTED) {
            if (spec.contains(option)) {
                throw new IllegalArgumentException("spec is \"" + spec + "\": " + option
                        + " is not supported, use maximumSize or expireAfterWrite");
            }
        }
        try {
            CaffeineSpec parsed = CaffeineSpec.parse(spec);
            var _ = Caffeine.from(parsed); // Checks the ranges.
            return parsed;
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "spec is \"" + spec + "\": " + e.getMessage()
                            + ". An example is maximumSize=500,expireAfterWrite=10m",
                    e);
        }
    }
}
