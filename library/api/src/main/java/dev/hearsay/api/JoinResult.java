package dev.hearsay.api;

import dev.hearsay.api.internal.JsonFields;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The outcome of a join.
 *
 * <p>The seeds may include the joining member itself, at any of its addresses. That is neither a success nor a failure:
 * {@link #contacted()} does not count it, and {@link #orThrow()} accepts it. So all members can have the same list of
 * seeds, and the first one begins the cluster.
 *
 * @param seeds a result for each address that was tried, in the order of the seeds; immutable
 */
public record JoinResult(List<Seed> seeds) {

    /**
     * The outcome for one address of a seed.
     *
     * @param seed the seed as the caller wrote it
     * @param address the address, as {@code ip:port}; empty if the seed could not be resolved
     * @param joined whether another member answered
     * @param members how many live members this member knew after the exchange; 0 without an answer
     * @param error why there was no answer, for people; empty if there was one
     * @param self whether the address belongs to this member. {@code joined} is false then, and {@code error} says so
     */
    public record Seed(String seed, String address, boolean joined, int members, String error, boolean self) {
        /** Makes the result of a seed that is this member. */
        public static Seed self(String seed, String address) {
            return new Seed(seed, address, false, 0, "is this member itself", true);
        }
    }

    /** Returns how many addresses answered, without this member's own. */
    public int contacted() {
        return (int) seeds.stream().filter(Seed::joined).count();
    }

    /** Returns whether only this member was reached. */
    public boolean onlySelf() {
        return contacted() == 0 && seeds.stream().anyMatch(Seed::self);
    }

    /**
     * Returns this result if another member answered, or if only this member was reached; {@link #contacted()} tells
     * the two apart.
     *
     * @throws JoinException otherwise; its message names each seed and the reason
     */
    public JoinResult orThrow() {
        if (contacted() == 0 && !onlySelf()) {
            throw new JoinException("no seed answered: " + failures());
        }
        return this;
    }

    /** Returns the seeds that did not answer, and why, in one line for people; empty if all answered. */
    public String failures() {
        return seeds.stream()
                .filter(seed -> !seed.joined())
                .map(s -> s.seed()
                        + (s.address().isEmpty() || s.address().equals(s.seed()) ? "" : " (" + s.address() + ")")
                        + ": " + s.error())
                .collect(Collectors.joining("; "));
    }

    /**
     * Returns the same as maps that every JSON library can write: {@code contacted}, and {@code seeds} with {@code seed, address, joined,
     * members, error, self}. Immutable.
     */
    public Map<String, Object> toMap() {
        List<Map<String, Object>> results = seeds.stream()
                .map(seed -> new JsonFields()
                        .with("seed", seed.seed())
                        .with("address", seed.address())
                        .with("joined", seed.joined())
                        .with("members", seed.members())
                        .with("error", seed.error())
                        .with("self", seed.self())
                        .map())
                .toList();
        return new JsonFields()
                .with("contacted", contacted())
                .with("seeds", results)
                .map();
    }

    /** No seed has answered. */
    public static final class JoinException extends RuntimeException implements HearsayFailure {
        private static final long serialVersionUID = 1L;

        JoinException(String message) {
            super(message);
        }

        /** Returns true: a seed whose answer was lost or late knows this member. */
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
}
