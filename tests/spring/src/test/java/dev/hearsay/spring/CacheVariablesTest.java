package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The starter knows the cache's settings only by the name of their class, so this needs both jars. */
class CacheVariablesTest {
    @Test
    void onlyAMistypedVariableOfTheCacheGetsAWarning() {
        assertThat(UnknownProperties.warnings(
                        "HEARSAY_CACHE_CONFIRN",
                        "HEARSAY_CACHE_CONFIRM",
                        "HEARSAY_CACHE_SPEC",
                        "HEARSAY_CACHE_SPECS_PRICES",
                        "HEARSAY_CACHE_MAXSTALENESS",
                        "HEARSAY_CACHE_SERVICE_HOST"))
                .containsExactly(
                        "The variable HEARSAY_CACHE_CONFIRN has no effect. Did you mean HEARSAY_CACHE_CONFIRM?");
    }
}
