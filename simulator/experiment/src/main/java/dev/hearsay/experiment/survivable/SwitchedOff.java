package dev.hearsay.experiment.survivable;

import dev.hearsay.experiment.survivable.Exclusion.Effect;
import dev.hearsay.experiment.survivable.Exclusion.Issue;
import dev.hearsay.experiment.survivable.Exclusion.Limit;
import java.util.Collection;
import java.util.List;

/** The cases that survivable runs leave out: known faults, which can be switched on, and the manual's limits. Immutable. */
public final class SwitchedOff {
    private final List<Exclusion> cases;

    private SwitchedOff(List<Exclusion> cases) {
        this.cases = cases;
    }

    /** Returns all cases of {@code Exclusion}. */
    public static SwitchedOff listed() {
        return new SwitchedOff(List.of(Exclusion.values()));
    }

    /** Returns the names of the known faults, in the order of the list. */
    public List<String> names() {
        return names(Issue.class);
    }

    private List<String> names(Class<? extends Exclusion.Ground> ground) {
        return cases.stream()
                .filter(each -> ground.isInstance(each.ground))
                .map(Exclusion::key)
                .toList();
    }

    /** Returns the names of the cases beyond the manual's limits. */
    public List<String> limits() {
        return names(Limit.class);
    }

    /** Returns a copy in which the known faults with these names are switched on. Other names have no effect. */
    public SwitchedOff except(Collection<String> names) {
        return new SwitchedOff(cases.stream()
                .filter(each -> each.ground instanceof Limit || !names.contains(each.key()))
                .toList());
    }

    List<Exclusion> matching(Script script, Effect effect) {
        return cases.stream()
                .filter(each -> each.effect == effect && each.appliesTo(script))
                .toList();
    }
}
