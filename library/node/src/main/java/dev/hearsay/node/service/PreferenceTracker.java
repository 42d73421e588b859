package dev.hearsay.node.service;

import dev.hearsay.api.service.Prefer;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.Locality;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Keeps a node's {@link ZonePreference} in step with its tags. Any thread. */
final class PreferenceTracker {
    private record Known(
            Prefer scope, long version, @Nullable ZonePreference preference) {}

    private final FeatureContext context;
    private volatile Prefer scope = Prefer.NONE;
    private volatile Known known = new Known(Prefer.NONE, 0, null);

    PreferenceTracker(FeatureContext context) {
        this.context = context;
    }

    void prefer(Prefer wanted) {
        scope = wanted;
        context.loop().command(this::checkTag);
    }

    /** Returns null if all instances are alike. */
    @Nullable ZonePreference current() {
        Prefer wanted = scope;
        if (wanted == Prefer.NONE) {
            return null;
        }
        long version = context.loop().snapshot().version();
        Known last = known;
        if (last.scope != wanted || last.version != version) {
            ZonePreference next = ZonePreference.of(wanted, own());
            // Listings compare it at each look-up, which is quickest for the same object.
            last = new Known(wanted, version, Objects.equals(next, last.preference) ? last.preference : next);
            known = last;
        }
        return last.preference;
    }

    Locality own() {
        return Locality.of(context.members().self().tags());
    }

    /** On the loop: reports a preference without its tag. */
    void checkTag() {
        Prefer wanted = scope;
        if (wanted != Prefer.NONE && (wanted == Prefer.ZONE ? own().zone() : own().region()).isEmpty()) {
            String tag = wanted == Prefer.ZONE ? Locality.ZONE_TAG : Locality.REGION_TAG;
            context.loop()
                    .conditions()
                    .raise(
                            ConditionKind.ZONE_UNKNOWN,
                            "lookups should prefer its " + tag + ", but it has no tag '" + tag + "'",
                            "set the tag, or remove the setting 'prefer'");
        } else {
            context.loop().conditions().clear(ConditionKind.ZONE_UNKNOWN);
        }
    }
}
