package dev.hearsay.learning;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/** The result of {@link SharedModel#merge}: the merged model, and who took part. Immutable. */
public final class Merge {
    private final Tensors tensors;
    private final long age;
    private final List<String> peers;
    private final SortedMap<String, String> skipped;

    Merge(Tensors tensors, long age, List<String> peers, SortedMap<String, String> skipped) {
        this.tensors = tensors;
        this.age = age;
        this.peers = peers.stream().sorted().toList();
        this.skipped = Collections.unmodifiableSortedMap(skipped);
    }

    /** Returns the model to go on with. Without peers, it is the one that was posted. */
    public Tensors tensors() {
        return tensors;
    }

    /** Returns this member's age in samples after the merge. */
    public long age() {
        return age;
    }

    /** Returns the sorted names of the members whose models were merged. */
    public List<String> peers() {
        return peers;
    }

    /** Returns members that were considered and left out, each with the cause in words. It need not list all that were passed over. */
    public SortedMap<String, String> skipped() {
        return skipped;
    }

    @Override
    public String toString() {
        return "age " + age + ", merged " + peers + (skipped.isEmpty() ? "" : ", skipped " + skipped);
    }
}
