package dev.hearsay.learning;

import static java.util.stream.Collectors.joining;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** The result of {@link SharedModel#merge}: the merged model, and who took part. Immutable. */
public final class Merge {
    private final Tensors tensors;
    private final long age;
    private final List<String> peers;
    private final SortedMap<String, String> skipped;
    private final @Nullable String warning;

    Merge(Tensors tensors, long age, List<String> peers, SortedMap<String, String> skipped, @Nullable String warning) {
        this.warning = warning;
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

    /** Returns why this member trains alone, once several calls in a row have merged nobody, or only members that have finished. */
    public Optional<String> warning() {
        return Optional.ofNullable(warning);
    }

    static String describe(SortedMap<String, String> skipped) {
        return skipped.entrySet().stream()
                .map(entry -> Tensor.printable(entry.getKey()) + ": " + entry.getValue())
                .collect(joining("; "));
    }

    @Override
    public String toString() {
        return "age " + age + ", merged " + peers + (skipped.isEmpty() ? "" : ", skipped " + skipped);
    }
}
