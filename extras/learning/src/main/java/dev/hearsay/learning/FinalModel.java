package dev.hearsay.learning;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/** The result of {@link SharedModel#finish}, which is the same for all members. Immutable. */
public final class FinalModel {
    private final Tensors tensors;
    private final List<String> members;
    private final SortedMap<String, String> skipped;

    FinalModel(Tensors tensors, List<String> members, SortedMap<String, String> skipped) {
        this.tensors = tensors;
        this.members = List.copyOf(members);
        this.skipped = Collections.unmodifiableSortedMap(skipped);
    }

    /** Returns the model. Its integers, Booleans and metadata are those of the member that computed it. */
    public Tensors tensors() {
        return tensors;
    }

    /** Returns the sorted names of the members whose models were averaged. A member that came too late is not among them. */
    public List<String> members() {
        return members;
    }

    /** Returns the members that had offered the model and were left out, each with the cause in words. */
    public SortedMap<String, String> skipped() {
        return skipped;
    }

    @Override
    public String toString() {
        return "final model of " + members + (skipped.isEmpty() ? "" : ", skipped " + skipped);
    }
}
