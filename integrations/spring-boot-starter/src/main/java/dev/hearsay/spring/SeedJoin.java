package dev.hearsay.spring;

import dev.hearsay.spring.join.FirstJoin;
import dev.hearsay.spring.join.Waiting;

/** Holds the start until the catalog is there, so that the first call finds its instances. */
final class SeedJoin extends LifecycleStep {
    private final FirstJoin join;

    SeedJoin(FirstJoin join) {
        super(JOIN);
        this.join = join;
    }

    @Override
    void onStart() {
        Waiting.join(InvalidPropertyException.naming("hearsay.seeds", join::start));
    }

    @Override
    void onStop() {
        // The node leaves when its bean is destroyed, after all beans that use it.
    }
}
