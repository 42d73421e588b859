package dev.hearsay.learning;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The result of {@link SharedModel#start}: the model to train, and how far this member has come. Immutable. */
public final class InitialModel {
    private final Tensors tensors;
    private final @Nullable String source;
    private final long calls;
    private final List<String> members;

    InitialModel(Tensors tensors, @Nullable String source, long calls, List<String> members) {
        this.tensors = tensors;
        this.source = source;
        this.calls = calls;
        this.members = List.copyOf(members);
    }

    /** Returns the model to train. */
    public Tensors tensors() {
        return tensors;
    }

    /** Returns the member whose last post the model is, which may be this one. Empty if it is the model that was given. */
    public Optional<String> source() {
        return Optional.ofNullable(source);
    }

    /**
     * Returns how many copies this member has posted for averaging in this run. After its restart under the same name, that is
     * what a peer has last seen, which may be a few less. It is 0 for a newcomer, and after a withdrawal.
     */
    public long calls() {
        return calls;
    }

    /** Returns the sorted names of the members that took part when the wait ended, this one included. */
    public List<String> members() {
        return members;
    }

    @Override
    public String toString() {
        return (source == null ? "the given model" : "the model of " + source) + " after " + calls + " calls, with "
                + members;
    }
}
