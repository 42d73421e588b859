package dev.hearsay.learning;

import static java.util.stream.Collectors.joining;

import dev.hearsay.api.HearsayFailure;
import java.util.List;
import java.util.SortedMap;

/** Fewer members than {@link SharedModel#start} or {@link SharedModel#finish} demanded have taken part. The message names them, and says why others have not. */
public final class TooFewMembersException extends IllegalStateException implements HearsayFailure {
    private static final long serialVersionUID = 1;

    TooFewMembersException(int minimum, List<String> members, SortedMap<String, String> skipped) {
        this("the final model", minimum, members, skipped);
    }

    TooFewMembersException(String subject, int minimum, List<String> members, SortedMap<String, String> skipped) {
        super(subject + " needs " + minimum + " members, but has " + members.size() + ": "
                + members.stream().map(Tensor::printable).collect(joining(", "))
                + (skipped.isEmpty() ? "" : ". Left out: " + Merge.describe(skipped)));
    }

    /** Returns true: other members may have fetched this member's model. */
    @Override
    public boolean mayHaveTakenEffect() {
        return true;
    }

    /** Returns true. */
    @Override
    public boolean retryMayHelp() {
        return true;
    }
}
