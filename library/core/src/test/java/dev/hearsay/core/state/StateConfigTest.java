package dev.hearsay.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateConfigTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 100})
    void aMultipleOfTheDefaultRateIsUncapped(int factor) {
        long rate = factor * StateConfig.DEFAULTS.bytesPerSecond();
        assertEquals(StateConfig.UNCAPPED, StateConfig.DEFAULTS.withRate(rate).bytesPerSecond());
        assertEquals(StateConfig.DEFAULTS, StateConfig.DEFAULTS.with(changes -> changes.bytesPerSecond *= factor));
    }
}
