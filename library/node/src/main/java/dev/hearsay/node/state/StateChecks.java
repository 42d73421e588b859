package dev.hearsay.node.state;

import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateVitals;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.feature.NodeSetup;
import dev.hearsay.node.text.Durations;
import java.time.Duration;

/** What shared state tells the doctor. */
final class StateChecks {
    private StateChecks() {}

    static void examine(NodeSetup setup, StateVitals size, boolean stored, Checkup checkup) {
        StateConfig config = setup.state();
        if (!stored) {
            checkup.noteIfUnanimous(
                    "no_store",
                    "no member has a store, so shared state ends with the last member",
                    "if it must last, set data_dir or stateStore on at least two members");
        }
        if (config.enabled()) {
            limit(
                    "state_max_entries",
                    config.maxEntries(),
                    setup.stateDefaults().maxEntries(),
                    size.entries(),
                    checkup);
            limit("state_max_bytes", config.maxBytes(), setup.stateDefaults().maxBytes(), size.bytes(), checkup);
            checkup.setting("state_max_value", String.valueOf(config.maxValueBytes()));
            checkup.setting("state_grace", Durations.text(Duration.ofNanos(config.graceNanos())));
        } else {
            checkup.note(
                    "state_off",
                    "shared state is off, so it sees no keys and no services",
                    "turn it on, unless that is intended");
        }
    }

    /** Defaults differ wherever heaps do, which matters only once the state grows. */
    private static void limit(String key, long limit, long byDefault, long used, Checkup checkup) {
        if (limit == byDefault && used < limit / 2) {
            checkup.tolerantSetting(key, String.valueOf(limit));
        } else {
            checkup.setting(key, String.valueOf(limit));
        }
    }
}
